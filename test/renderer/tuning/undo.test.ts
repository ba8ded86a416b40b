// @module-tag slow
import { describe, expect, it, vi } from 'vitest';
import { useAdvisorStore } from '../../../src/renderer/state/advisor/advisorStore';
import { useDraftStore } from '../../../src/renderer/state/experiments/draftStore';
import { useMeasurementStore } from '../../../src/renderer/state/measurement/measurementStore';
import { usePreferencesStore } from '../../../src/renderer/state/preferences/preferencesStore';
import { useTuningStore } from '../../../src/renderer/state/tuning/tuningStore';
import { useApplying } from '../../../src/renderer/state/tuning/useApplying';
import { useToastStore } from '../../../src/renderer/state/view/toastStore';
import { FIRST_SETTINGS } from '../../../src/shared/cluster/settings';
import { click, oneWindow } from '../support';

const { start, opened, lastCall } = oneWindow();
const EDITED = { ...FIRST_SETTINGS, heartbeatMs: 40 };
const running = () => opened().lab.cluster!.settings;
const toastUndo = () =>
  [...document.querySelectorAll('.toasts button')].find((one) => one.textContent.trim() === 'Undo');

async function after(change: unknown): Promise<void> {
  await change;
  await opened().pass(66);
}
const undo = () => after(opened().press('z', { ctrlKey: true }));
const preset = (change) => useApplying().applyUndoably('Preset applied', { ...EDITED, ...change });

/** Opens Live, and makes one edit. */
async function edited() {
  await after(start({ settings: FIRST_SETTINGS }));
  await after(useTuningStore().commit(EDITED));
  return opened();
}

describe('Ctrl+Z', () => {
  it.each(['Runs', 'Enlarge the ring'])(
    'leaves the settings alone after “%s”, but presses a toast’s Undo',
    async (name) => {
      const { button, text } = await edited();
      await click(button(name));
      const restore = vi.fn();
      useToastStore().undoable('2 runs deleted', restore);
      await undo();
      await undo();
      expect(restore).toHaveBeenCalledOnce();
      expect(running()).toEqual(EDITED);
      expect(text()).toContain('There is nothing on screen to undo.');
    },
  );

  it('takes toasts and visible settings in the reverse of their order', async () => {
    const { button } = await edited();
    await click(button('Enlarge the settings'));
    const restore = vi.fn();
    useToastStore().undoable('2 runs deleted', restore);
    await after(useTuningStore().change({ heartbeatMs: 30 }));
    await undo();
    expect([running(), restore.mock.calls.length]).toEqual([EDITED, 0]);
    await undo();
    expect([running(), restore.mock.calls.length]).toEqual([EDITED, 1]);
  });
});

describe('the undo steps', () => {
  it('are one for each change, whatever made it', async () => {
    const { lab } = await edited();
    const tuning = useTuningStore();
    const changes = {
      'the lab, as after a comparison': () => lab.retune({ electionTimeoutMaxMs: 500 }),
      'a node count': () => tuning.edit({ nodes: 3 }),
      'a preset of another size': () => preset({ nodes: 7 }),
      'a durability with its restart': () => tuning.edit({ durability: 'memory' }).then(tuning.restart),
      'a planned system': () => {
        tuning.planSystem('etcd');
      },
      'an edit of that plan': () => tuning.change({ loss: 0.01 }),
      Cancel: tuning.keep,
    };
    const state = () => ({ panel: tuning.wanted, waits: tuning.needsRestart, cluster: running() });
    const earlier = [];
    for (const [name, change] of Object.entries(changes)) {
      earlier.unshift([name, state()]);
      await after(change());
    }
    for (const [name, before] of earlier) {
      await undo();
      expect(state(), name).toEqual(before);
    }
    await undo();
    expect([running(), tuning.canUndo]).toEqual([FIRST_SETTINGS, false]);
  });

  it('include a change of system, and stay if the user keeps that system’s cluster', async () => {
    const { button } = await edited();
    useTuningStore().planSystem('etcd');
    await after(useTuningStore().restart());
    await undo();
    await after(click(button('Cancel')));
    await undo();
    await after(click(button('Stop it and continue')));
    expect(useTuningStore().wanted).toEqual(EDITED);
  });

  it('leave out a refused edit and an added node', async () => {
    const { lab } = await edited();
    vi.spyOn(lab, 'retune').mockRejectedValueOnce(new Error('Refused.'));
    await after(useTuningStore().change({ heartbeatMs: 30 }));
    // The lab reports a new member as a larger node count.
    await after(lab.retune({ nodes: 6 }));
    await undo();
    expect(useTuningStore().wanted).toEqual({ ...FIRST_SETTINGS, nodes: 6 });
    expect(lastCall('startCluster')).toBeUndefined();
  });
});

describe('a toast’s Undo', () => {
  it('restores the settings, faults and options, and is no step of its own', async () => {
    const { lab } = await edited();
    const { options } = useMeasurementStore();
    options.trials = 77;
    await after(lab.act({ type: 'crash', node: 2 }));
    await after(useApplying().reset());
    await after(click(toastUndo()));
    expect([running(), useTuningStore().setup.own.down, options.trials]).toEqual([EDITED, [2], 77]);
    await undo();
    expect(running()).toEqual(FIRST_SETTINGS);
  });

  it('goes away when it would overwrite a later change', async () => {
    await edited();
    const [advisor, form, preferences] = [useAdvisorStore(), useDraftStore(), usePreferencesStore()];
    const mine = { name: 'Mine', cluster: EDITED };
    const cases = {
      settings: [() => preset({ loss: 0.01 }), () => useTuningStore().change({ preVote: true })],
      advisor: [
        advisor.reset,
        () => {
          advisor.observe('etcd', 2);
        },
      ],
      sweep: [
        form.takeLive,
        () => {
          form.setSeed(7);
        },
      ],
      preset: [() => preferences.deletePreset(mine), () => preferences.savePreset(mine)],
    };
    expect.assertions(8);
    for (const [name, [change, later]] of Object.entries(cases)) {
      await after(change());
      expect(toastUndo(), name).toBeDefined();
      await after(later());
      expect(toastUndo(), name).toBeUndefined();
    }
  });
});
