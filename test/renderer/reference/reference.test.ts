// @module-tag slow
import { describe, expect, it, vi } from 'vitest';
import { FIGURE_16_LINES } from '../../../src/shared/reference/figure16';
import type { Figure16Comparison } from '../../../src/shared/reference/reference';
import { figure16Layers } from '../../../src/shared/figures/figure16Figure';
import { figure16Verdict, thesisWanVerdict } from '../../../src/shared/blocks/referenceBlocks';
import { overall } from '../../../src/renderer/screens/reference/words';
import { SCREENS } from '../../../src/renderer/shell/screens';
import { click, oneWindow, settle, type OpenWindow } from '../support';

const { start, opened } = oneWindow();

const openReference = (): Promise<OpenWindow> => start({ screen: 'reference' });

const askedFor = (name: string) =>
  opened()
    .lab.calls.filter((call) => call.name === name)
    .map(({ argument }) => argument);

/** Waits until nothing more is simulated. */
async function finished(calls: string, n: number): Promise<void> {
  await expect.poll(() => askedFor(calls).length).toBe(n);
  await expect.poll(() => opened().text()).not.toContain('Stop');
  await settle();
}

describe('the screen of published experiments', () => {
  it('has only the published numbers before anything is simulated', async () => {
    const { text, button } = await openReference();
    expect(text()).toContain('150–151 ms434.4');
    expect(text()).not.toContain('n/a');
    expect(text()).toContain('two of the four survivors cannot win');
    expect(button('CSV').getAttribute('aria-disabled')).toBe('true');
    await click(button('Wide area'));
    expect(text()).toContain('published mean');
    expect(text()).not.toContain('n/a');
  });

  it('simulates Figure 16 line by line, and gives a verdict on each and on all', async () => {
    const { button, text } = await openReference();
    await click(button('Reproduce'));
    await finished('reproduceFigure16', FIGURE_16_LINES.length);
    expect(askedFor('reproduceFigure16')[0]).toEqual({ line: 1, trials: 1000, seed: 1 });
    expect(text()).toContain('not judged: depends on chance');
    expect(text()).toMatch(/Undecided: too few trials \(\d lines\)/);
    expect(text()).toContain('were fitted to the published data');
    expect(button('CSV').getAttribute('aria-disabled')).toBe('false');
  });

  it('stops after the current line, and shows how far it got', async () => {
    const { button, text } = await openReference();
    await click(button('Reproduce'));
    await click(button('Stop'));
    await expect.poll(() => text()).toContain('Real nodes1 of 10 lines');
    expect(askedFor('reproduceFigure16')).toHaveLength(1);
  });

  it('simulates the wide-area means with as many elections as were published', async () => {
    const { button, text } = await openReference();
    await click(button('Wide area'));
    await click(button('Reproduce'));
    await finished('reproduceThesisWan', 3);
    expect(askedFor('reproduceThesisWan')[2]).toEqual({ setting: 2, trials: 10_000, seed: 1 });
    expect(text()).toContain('two failed632');
  });

  it('does not simulate during a measurement, and explains why', async () => {
    const { pass, press, button } = await openReference();
    await pass(1500);
    await press('m');
    await pass(300);
    await click(button('Experiments'));
    await click(button(/^Published experiments/));
    await click(button('Reproduce'));
    expect(button('Reproduce').getAttribute('aria-disabled')).toBe('true');
    expect(askedFor('reproduceFigure16')).toEqual([]);
  });

  it('measures the nine randomised lines on real nodes, showing progress and contaminated trials', async () => {
    const { button, text } = await openReference();
    await click(button('Real nodes'));
    await click(button('Reproduce'));
    expect(askedFor('measureFigure16')).toEqual([
      { lines: [1, 2, 3, 4, 5, 6, 7, 8, 9], trials: 100, seed: expect.any(Number) as number },
    ]);
    await expect.poll(text).toContain('7 of 100; 2 contaminated; 61 s left');
    await expect.poll(text).toMatch(/Undecided: too few trials \(\d/);
    expect(text()).toContain('40 39 clean');
    expect(askedFor('reproduceFigure16')).toEqual([]);
  });

  it('shows real nodes as running from the click on, before the first response', async () => {
    const { button, lab } = await openReference();
    await click(button('Real nodes'));
    vi.spyOn(lab, 'figure16Measurement').mockReturnValue(new Promise(() => undefined));
    await click(button('Reproduce'));
    expect(askedFor('measureFigure16')).toHaveLength(1);
    expect(button('Stop')).toBeDefined();
    expect(() => button('Reproduce')).toThrow();
  });

  it('reserves the machine for real nodes, and Live shows the reason and links back', async () => {
    const { button, text, lab, pass } = await openReference();
    await click(button('Real nodes'));
    await click(button('Reproduce'));
    await lab.stopCluster();
    await pass(99);
    await click(button('Live'));
    expect(text()).toContain('Figure 16 is being measured on real nodes');
    expect(() => button('Start 5 nodes')).toThrow();
    await click(button(`Open ${SCREENS.reference.name.toLowerCase()}`));
    expect(button('Stop')).toBeDefined();
  });

  it('sends no requests to a disconnected lab, whose absence is already shown', async () => {
    const { button, lab } = await openReference();
    await click(button('Live'));
    lab.lose();
    const asked = vi.spyOn(lab, 'figure16Measurement');
    await click(button('Experiments'));
    await click(button(/^Published experiments/));
    expect(asked).not.toHaveBeenCalled();
  });

  it('stops real nodes immediately, and shows the finished results', async () => {
    const { button, text } = await openReference();
    await click(button('Real nodes'));
    await click(button('Reproduce'));
    await expect.poll(text).toContain('2 of 9 lines');
    await click(button('Stop'));
    expect(askedFor('stopMeasuringFigure16')).toHaveLength(1);
    await expect.poll(text).not.toContain('contaminated;');
    expect(text()).toMatch(/[2-4] of 9 lines/);
  });

  it('keeps real nodes running during a disconnect, and fetches their state on reconnect', async () => {
    const { button, text, lab } = await openReference();
    await click(button('Real nodes'));
    await click(button('Reproduce'));
    const asked = vi
      .spyOn(lab, 'figure16Measurement')
      .mockRejectedValue(new Error('No answer from the lab.'));
    lab.lose();
    await expect.poll(text).toContain('No answer from the lab.');
    asked.mockRestore();
    lab.regain();
    await expect.poll(text).toMatch(/Undecided: too few trials \(\d/);
    expect(text()).toContain('This machine adds its own delays');
  });

  it('can be stopped again if the first stop request failed', async () => {
    const { button, text, lab } = await openReference();
    await click(button('Real nodes'));
    await click(button('Reproduce'));
    await expect.poll(text).toContain('1 of 9 lines');
    vi.spyOn(lab, 'stopMeasuringFigure16').mockRejectedValue(new Error('No answer from the lab.'));
    await click(button('Stop'));
    expect(button('Stop')).toHaveProperty('disabled', false);
  });

  it('keeps a row highlighted after it is chosen by keyboard or click', async () => {
    const { button } = await openReference();
    await click(button('150–155 ms'));
    expect(button('150–155 ms').getAttribute('aria-pressed')).toBe('true');
    expect(button('150–155 ms').closest('tr')!.dataset['highlighted']).toBe('true');
  });
});

describe('the reproduction verdict', () => {
  const comparison = (change: Partial<Figure16Comparison>): Figure16Comparison =>
    ({
      line: FIGURE_16_LINES[2]!,
      medianDifference: 0,
      distance: 0,
      verdict: 'differs',
      ...change,
    }) as Figure16Comparison;

  it('on a line names the values outside the tolerance, and the tolerance', () => {
    expect(figure16Verdict(comparison({ medianDifference: -0.071 })).text).toBe('median −7.1%, ±5% allowed');
    expect(figure16Verdict(comparison({ medianDifference: 0.06, distance: 0.11 })).text).toBe(
      'median +6.0%, ±5% allowed; gap 0.11, 0.08 allowed',
    );
    expect(figure16Verdict(comparison({ verdict: 'reproduced' })).text).toBe('reproduced');
    const wan = { failed: 0, publishedMeanMs: 430, elections: 9, simulated: { mean: 1, low: 1, high: 1 } };
    expect(thesisWanVerdict({ ...wan, meanDifference: 0.05, verdict: 'differs' }).text).toBe(
      'mean +5.0%, ±4% allowed',
    );
  });

  it('on all lines is withheld until every line is done', () => {
    const good = { verdict: 'reproduced' } as const;
    expect(overall([good, null], 1000)).toEqual({ tone: 'soft', text: '1 of 2 lines' });
    expect(overall([good, { verdict: null }], 1000).text).toBe('Reproduced (every judged line)');
    expect(overall([good, { verdict: 'differs' }], 1000).text).toBe('Not reproduced (1 line)');
    expect(overall([{ verdict: 'too-few' }, { verdict: 'not-comparable' }], 50).text).toBe(
      'Not comparable on this machine (1 line, with only 50 trials per line)',
    );
  });
});

it('no two lines of Figure 16 look alike, even without colour', () => {
  const looks = FIGURE_16_LINES.map((line, i) => figure16Layers(line, i)[1]!).map((dots) => ({
    ...dots,
    name: '',
    points: [],
  }));
  for (const panel of [looks.slice(0, 6), looks.slice(5)])
    expect(new Set(panel.map((look) => ('shape' in look ? look.shape : undefined))).size).toBe(panel.length);
  expect(new Set(looks.map((look) => JSON.stringify(look))).size).toBe(10);
});
