import { describe, expect, it } from 'vitest';
import { hashOf, placeOf } from '../../../src/renderer/shell/address';
import { click, oneWindow, settle, type OpenWindow } from '../support';

const { start } = oneWindow();

/** The browser's Back and Forward: the address changes, and the page hears of it. */
async function come(hash: string): Promise<void> {
  history.replaceState(null, '', hash === '' ? '/' : hash);
  window.dispatchEvent(new PopStateEvent('popstate'));
  await settle();
  await settle();
}

async function withRun(): Promise<OpenWindow & { readonly runId: string }> {
  const open = await start();
  open.lab.advance(1500);
  await open.lab.measure({ trials: 3, crash: 'kill', seed: 1 });
  open.lab.advance(3000);
  return { ...open, runId: open.lab.runs[0]!.runId };
}

describe('the URL', () => {
  it('encodes the screen and the item open on it', () => {
    for (const place of [
      { screen: 'live', open: [] },
      { screen: 'reference', open: [] },
      { screen: 'runs', open: ['2026-05-04T10-00-00Z-lan'] },
      { screen: 'experiments', open: ['a/b %', '12'] },
    ] as const)
      expect(placeOf(hashOf(place))).toEqual(place);
  });

  it('falls back to the Live screen if it is empty or invalid', () => {
    for (const hash of ['', '#', '#/nowhere', '#/%', 'x'])
      expect(placeOf(hash)).toEqual({ screen: 'live', open: [] });
  });
});

describe('Back and Forward', () => {
  it('move between screens, and between the list and a run', async () => {
    const { button, runId, text } = await withRun();
    await click(button('Runs'));
    expect(location.hash).toBe('#/runs');
    await click(document.querySelector('tbody .name')!);
    expect(location.hash).toBe(`#/runs/${runId}`);
    await click(button('Live'));
    expect(location.hash).toBe('');
    await come(`#/runs/${runId}`);
    expect(document.querySelector('[aria-label="Name of the run"]')).not.toBeNull();
    await come('#/runs');
    expect(document.querySelector('[aria-label="Name of the run"]')).toBeNull();
    expect(text()).toContain('downtime p50');
    await come('');
    expect(document.querySelector('.live')).not.toBeNull();
  });

  it('lead to the list, with a message, if the run was deleted', async () => {
    const { text, button } = await withRun();
    await click(button('Runs'));
    await come('#/runs/long-gone');
    expect(text()).toContain('The run long-gone no longer exists.');
    expect(location.hash).toBe('#/runs');
  });
});

it('a reload keeps the screen and the open run', async () => {
  const { lab, runId, window } = await withRun();
  window.unmount();
  history.replaceState(null, '', `#/runs/${runId}`);
  await start({ runs: lab.runs });
  await settle();
  expect(document.querySelector('[aria-label="Name of the run"]')).not.toBeNull();
  expect(location.hash).toBe(`#/runs/${runId}`);
});
