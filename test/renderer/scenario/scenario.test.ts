// @module-tag slow
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { oneWindow, settle, type OpenWindow } from '../support';

const { start, lastCall } = oneWindow();
let open: OpenWindow;

beforeEach(async () => {
  open = await start({ screen: 'learn' });
  await open.pass(1000);
});

afterEach(() => {
  vi.useRealTimers();
});

async function click(name: string | RegExp): Promise<void> {
  open.button(name).click();
  await open.pass(100);
}

async function press(key: string): Promise<void> {
  await open.press(key);
  await open.pass(100);
}

const currentStep = () => document.querySelector('[aria-current="step"]')?.textContent.trim();

/** To the question before the second step. */
async function toQuestion(): Promise<void> {
  await click(/^Figure 8/);
  await press('Enter');
  await press('Enter');
}

describe('the Learn screen', () => {
  it('lists the lessons in order, and the user’s files with their errors', () => {
    expect(location.hash).toBe('#/learn');
    const lessons = [...document.querySelectorAll('[aria-label="Lessons"] .name')];
    expect(lessons.map(({ textContent }) => textContent)).toEqual([
      'Figure 8: why an old entry waits',
      'A split vote',
    ]);
    expect(open.text()).toContain('mine.yaml:4:9: steps.0.say: missing');
  });

  it('does not show an error in the list unless it concerns a file', async () => {
    vi.spyOn(open.lab, 'openScenario').mockRejectedValue(new Error('A measurement is running.'));
    await click(/^Figure 8/);
    expect(open.text()).toContain('A measurement is running.');
    expect(document.querySelector('main')?.textContent).not.toContain('A measurement is running.');
  });

  it('reports the error in a file that cannot be played', async () => {
    await click(/^mine/);
    expect(document.querySelector('[role="alert"]')?.textContent).toBe('mine.yaml:4:9: steps.0.say: missing');
  });
});

describe('a lesson', () => {
  it('shows one step at a time with its checks, and leads to the next lesson', async () => {
    await click(/^Figure 8/);
    expect(open.text()).toContain('Lesson 1 of 2');
    await press('Enter');
    expect(open.text()).toContain('✓ A leads');
    expect(open.text()).not.toContain('only B gets a copy');
    await press('Enter');
    await click('Skip question');
    await press('Enter');
    expect(currentStep()).toBe('3');
    await click('Next lesson');
    expect(open.text()).toContain('Lesson 2 of 2');
  });

  it('tells the outcome of a step only once the cluster shows it, and until then what to watch', async () => {
    await click(/^Figure 8/);
    open.lab.scenarios.slow = true;
    for (const [before, outcome] of [
      ['Watch the votes for A.', 'A leads term 2'],
      ['Is x←5 committed?', 'only B gets a copy'],
      ['Watch the cluster: E stands for election', 'E wins term 3'],
    ]) {
      await press('Enter');
      if (open.text().includes('Skip question')) await click('Skip question');
      expect(open.text()).toContain(before);
      expect(open.text()).not.toContain(outcome);
      open.lab.scenarios.finish();
      await open.pass(100);
      expect(open.text()).toContain(outcome);
    }
  });

  it('goes back a step, or to any step', async () => {
    await click(/^Figure 8/);
    await click('Step 3 of 3');
    expect(currentStep()).toBe('3');
    await press('b');
    expect(lastCall('replayScenario')).toBe(2);
    expect(currentStep()).toBe('2');
  });

  it('goes back twice when Previous is pressed again during the replay', async () => {
    await click(/^Figure 8/);
    await click('Step 3 of 3');
    const replay = open.lab.replayScenario.bind(open.lab);
    let finish = (): void => undefined;
    vi.spyOn(open.lab, 'replayScenario').mockImplementationOnce(async (steps) => {
      await new Promise<void>((resolve) => (finish = resolve));
      await replay(steps);
    });
    await press('b');
    await press('b');
    finish();
    await settle();
    await open.pass(100);
    expect(currentStep()).toBe('1');
  });

  it('moves focus off a clicked step number, so that Enter starts the next step', async () => {
    await click(/^Figure 8/);
    open.button('Step 2 of 3').focus();
    await click('Step 2 of 3');
    expect(document.activeElement?.tagName).toBe('H2');
  });

  it('shows the status of its client commands', async () => {
    await click(/^Figure 8/);
    open.lab.scenarios.change({ commands: [{ text: 'set x to 7', status: 'waiting' }] });
    await open.pass(100);
    expect(open.text()).toContain('set x to 7: waiting');
  });

  it('stops at a failed step, shows what was found, and can be reset', async () => {
    open.lab.scenarios.failing = 0;
    await click(/^Figure 8/);
    await press('Enter');
    expect(open.text()).toContain('This step did not go as described.');
    expect(open.text()).toContain('Expected: A leads. Found: nobody leads.');
    await click('Reset this step');
    expect(lastCall('replayScenario')).toBe(0);
  });

  it('continues past its questions in autoplay', async () => {
    await click(/^Figure 8/);
    vi.useFakeTimers();
    open.button('Autoplay').click();
    for (let i = 0; i < 10; i += 1) {
      await vi.advanceTimersByTimeAsync(2000);
      await open.lab.tell();
    }
    vi.useRealTimers();
    await open.pass(100);
    expect(open.lab.scenarios.progress?.verdict).toBe('held');
  });

  it('can be taken over by the user, and returns to the step where that happened', async () => {
    await click(/^Figure 8/);
    await press('Enter');
    expect(document.querySelector('form[aria-label="Client"]')).toBeNull();
    await press('x');
    expect(lastCall('takeOverScenario')).toBe(true);
    expect(document.querySelector('form[aria-label="Client"]')).not.toBeNull();
    await click('Return to the steps');
    expect(lastCall('replayScenario')).toBe(1);
    expect(open.text()).not.toContain('You control the cluster');
  });

  it('resumes a paused view before its next step', async () => {
    await click(/^Figure 8/);
    await press(' ');
    expect(open.text()).toContain('view paused');
    await press('Enter');
    expect(open.text()).not.toContain('view paused');
  });

  it('can be left from the Live screen, which then restores its settings', async () => {
    await click(/^Figure 8/);
    await click('Live');
    expect(open.text()).not.toContain('Heartbeat');
    expect(open.button('Measure').getAttribute('aria-disabled'), 'a scenario has the cluster').toBe('true');
    await click('Leave it');
    expect(open.text()).toContain('Heartbeat');
  });
});

describe('a question', () => {
  it('holds back its step and the explanation until it is answered', async () => {
    await toQuestion();
    await press('Enter');
    expect(open.text()).toContain('Is x←5 committed?');
    expect(open.text()).not.toContain('only B gets a copy');
    expect(open.lab.scenarios.progress?.steps[1]?.state).toBe('ahead');
    await press('b');
    expect(currentStep()).toBe('1');
    expect(lastCall('replayScenario')).toBeUndefined();
  });

  it.each([
    [/Yes, at once/, 'Not quite. The answer: No, never'],
    [/No, never/, 'Correct: No, never'],
  ])('is judged only after the cluster has shown the outcome: %s', async (choice, verdict) => {
    await toQuestion();
    open.lab.scenarios.slow = true;
    await click(choice);
    expect(open.text()).toContain('You predicted:');
    expect(open.text()).not.toContain(verdict);
    open.lab.scenarios.finish();
    await open.pass(100);
    expect(open.text()).toContain(verdict);
  });

  it('is not judged on a cluster that the user has changed', async () => {
    await click(/^Figure 8/);
    await press('Enter');
    await press('x');
    await click('Keep my changes');
    await press('Enter');
    await click(/No, never/);
    expect(currentStep()).toBe('2');
    expect(open.text()).toContain('this text may not match what you see');
    expect(open.text()).not.toContain('Correct');
  });

  it('is forgotten with its answer after going back, even if no frame shows the replay', async () => {
    await toQuestion();
    await click(/No, never/);
    await press('b');
    expect(currentStep()).toBe('1');
    await click('Step 2 of 3');
    expect(currentStep()).toBe('2');
    expect(open.text()).not.toMatch(/Correct|You predicted/);
  });

  it('is not judged when its step fails', async () => {
    open.lab.scenarios.failing = 1;
    await toQuestion();
    await click(/No, never/);
    expect(open.text()).toContain('You predicted: No, never');
    expect(open.text()).not.toContain('Correct');
  });
});

describe('lesson progress', () => {
  it('is stored, and a lesson resumes where it was left', async () => {
    await click(/^Figure 8/);
    await press('Enter');
    await click('Leave');
    expect((await open.lab.preferences()).lessons).toEqual({ 'figure-8': { completed: 1, finished: false } });
    await click(/Resume at step 1 of 3/);
    expect(lastCall('openScenario')).toEqual({ id: 'figure-8', completed: 1 });
  });

  it('keeps a restarted lesson marked as finished until it is reset', async () => {
    await click(/^Figure 8/);
    await click('Step 3 of 3');
    await click('Leave');
    await click(/^Figure 8.*Finished/);
    expect(lastCall('openScenario')).toEqual({ id: 'figure-8', completed: 0 });
    await click('Leave');
    expect(open.text()).toContain('1 of 2 finished');
    await click('Reset progress');
    expect((await open.lab.preferences()).lessons).toEqual({});
    await click(/^Figure 8/);
    await click('Leave');
    await click('Undo');
    expect(open.text()).toContain('1 of 2 finished');
  });
});
