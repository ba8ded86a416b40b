import type { Browser, Locator } from 'playwright-core';
import { median } from 'simple-statistics';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { seededRandom } from '../../src/node/random';
import { percent } from '../../src/shared/basics/format';
import { seeds } from '../seeds';
import { LabWindow, type Row } from './labWindow';
import { launchChromium, QUIET, serveLab } from './support';

/**
 * A seed decides the actions; real nodes decide who leads. The usual walk adds and removes a node, pools runs, and
 * measures, reloads and leaves a lesson both with and without a fault.
 */
const SEEDS = seeds(1, 2415);
/** A round has every action. */
const ROUNDS = 2;
const RAW_ERROR = /undefined|NaN|\[object |Error:|Invalid input|Unrecognized key|\b(cluster|conditions)\.\w+/;
/** A correct warning whenever the test machine's disk is slow. */
const SLOW_MACHINE = /^\d+–\d+ ms is too narrow for this machine to measure\./;

/** What the user has set up, tracked without the window's help. */
interface Setup {
  readonly maxMs: number;
  readonly nodes: number;
  /** Of node A, which is never removed. One fault at a time leaves a majority after each crash of a leader. */
  readonly fault: 'down' | 'isolated' | null;
}

class Walk {
  setup: Setup = { maxMs: 300, nodes: 5, fault: null };
  /** Oldest first. */
  readonly runs: (Setup & { readonly runId: string })[] = [];
  /** What each Undo must restore, oldest first. */
  private undoSteps: Partial<Setup>[] = [];

  constructor(
    private readonly window: LabWindow,
    private readonly random: () => number,
  ) {}

  readonly actions: Record<string, () => Promise<unknown>> = {
    retune: async () => {
      const maxMs = this.pick([240, 300, 380].filter((ms) => ms !== this.setup.maxMs));
      await this.window.set('to', maxMs);
      this.retuned(maxMs);
    },
    undo: async () => {
      await this.window.button('Runs').click();
      await this.undoNothing('There is nothing on screen to undo.');
      await this.window.button('Live').click();
      const step = this.undoSteps.pop();
      if (step === undefined) await this.undoNothing('There is no settings change to undo.');
      else await this.window.page.keyboard.press('ControlOrMeta+z');
      this.setup = { ...this.setup, ...step };
    },
    measure: async () => {
      await this.window.measure(this.pick([2, 3, 4]));
      const exported = runIdsOf(await this.window.exportTrials());
      const fresh = exported.filter((id) => !this.runs.some(({ runId }) => runId === id));
      expect(fresh).toHaveLength(1);
      this.runs.push({ ...this.setup, runId: fresh[0]! });
    },
    fault: async () => {
      const fault = this.setup.fault === null ? this.pick(['down', 'isolated'] as const) : null;
      if (fault !== null) await this.onNode(0, fault === 'down' ? /^Crash/ : /^Isolate/);
      else if (this.setup.fault === 'down') await this.onNode(0, /^Restart/);
      else {
        await this.window.button('Faults').click();
        await this.window.choose(/^Heal/);
      }
      this.setup = { ...this.setup, fault };
    },
    membership: async () => {
      const leads = this.setup.fault === null ? /^\s*[A-Z]\s+leads term/ : /^\s*[B-Z]\s+leads term/;
      await this.window.page.getByText(leads).waitFor();
      if (this.setup.nodes === 5) {
        await this.window.button('Faults').click();
        await this.window.choose(/^Add a node/);
      } else await this.onNode(this.pick([1, 2, 5]), /^Remove/);
      this.setup = { ...this.setup, nodes: this.setup.nodes === 5 ? 6 : 5 };
    },
    scenario: async () => {
      await this.window.button('Learn').click();
      await this.window.button(/^A split vote between/).click();
      await this.window.button('Leave').waitFor();
      await this.window.button('Live').click();
      await this.window.subject.waitFor({ state: 'detached' });
      expect(await this.window.button('Export').isDisabled()).toBe(true);
      await this.window.button('Learn').click();
      await this.window.button('Leave').click();
      await this.window.button('Live').click();
    },
    openRun: async () => {
      const run = this.pick(this.runs);
      await this.window.button('Runs').click();
      await this.window.page.locator('tbody .name').nth(this.runs.toReversed().indexOf(run)).click();
      const rate = this.window.field('Split votes').locator('.large');
      expect(runIdsOf(await this.exportAsShown(run, rate))).toEqual([run.runId]);
      if (this.random() < 0.7) {
        await this.window.button('Apply to the live cluster').click();
        await this.window.page.getByText('now uses the settings of this run').waitFor();
        if (run.nodes === this.setup.nodes && run.fault === this.setup.fault) this.retuned(run.maxMs);
        else this.undoSteps.push(this.setup);
        this.setup = run;
      }
      await this.window.button('Live').click();
    },
    row: async () => {
      if (this.listed.length === 0) return;
      const run = this.pick(this.listed);
      await this.rowOf(run).getByRole('button').press('Enter');
      if (run.nodes === this.setup.nodes) this.retuned(run.maxMs);
      else {
        this.undoSteps.push(this.setup);
        this.setup = run;
      }
      if (this.setup.fault === null) {
        await expect
          .poll(() => this.rowOf(run).getByRole('button').getAttribute('aria-pressed'))
          .toBe('true');
        expect(runIdsOf(await this.window.exportTrials())).toContain(run.runId);
      }
    },
    reload: async () => {
      await this.window.page.reload();
      this.undoSteps = [];
    },
  };

  async check(): Promise<void> {
    const { window, setup } = this;
    const faults = window.field('Faults of the live cluster');
    const matching = this.runs.filter((run) => keyOf(run) === keyOf(setup)).map(({ runId }) => runId);
    const fault = setup.fault === null ? '' : `, A ${setup.fault}`;
    const state =
      matching.length === 0 ? 'Not measured' : matching.length === 1 ? 'Run' : `${matching.length} runs`;
    await expect
      .poll(() => faults.getByRole('status').allInnerTexts())
      .toEqual(setup.fault === null ? [] : [expect.stringContaining(`A is ${setup.fault}.`)]);
    await expect.poll(() => window.page.locator('[data-node]').count()).toBe(setup.nodes);
    await expect
      .poll(() => window.subject.textContent())
      .toContain(
        `${state} Leader crash, ${setup.nodes} nodes, 150–${setup.maxMs} ms, latency 15 ms${fault} `,
      );
    expect(await window.field('to').inputValue()).toBe(`${setup.maxMs}`);
    await expect.poll(() => window.ranges.count()).toBe(new Set(this.listed.map(keyOf)).size);
    expect(await window.measuredRate.count()).toBe(Math.min(1, matching.length));

    await window.button('Enlarge the split-vote rate').click();
    const cells = window.field('Predicted and measured').locator('td:nth-of-type(2)');
    await cells.first().waitFor();
    const measured = (await cells.allTextContents()).map((text) => text.trim());
    await window.button('Restore size').click();
    if (matching.length === 0) {
      expect(new Set(measured)).toEqual(new Set(['n/a']));
    } else {
      const rows = await this.exportAsShown(setup, window.measuredRate);
      expect(runIdsOf(rows)).toEqual(matching.toSorted());
      const [rate, , p50] = measured;
      expect(rate).toBe(rateOf(rows));
      const chart = window.field('Downtime').getByRole('img', { name: /^Downtime after/ });
      expect(await chart.getAttribute('aria-label')).toContain(`median ${p50}`);
      if (setup.fault === null) await this.checkTable(matching, rate);
      else expect(await window.field('Split-vote rate').innerText()).toContain(`with A ${setup.fault}`);
    }

    expect(await window.page.locator('body').innerText()).not.toMatch(RAW_ERROR);
    const problems = await window.page.locator('.toasts .problem').allInnerTexts();
    expect([...window.errors, ...problems.filter((text) => !SLOW_MACHINE.test(text))]).toEqual([]);
    await window.button('Dismiss').evaluateAll((buttons: HTMLElement[]) => {
      for (const button of buttons) button.click();
    });
  }

  private retuned(maxMs: number): void {
    if (maxMs !== this.setup.maxMs) this.undoSteps.push({ maxMs: this.setup.maxMs });
    this.setup = { ...this.setup, maxMs };
  }

  private async undoNothing(why: string): Promise<void> {
    await this.window.page.keyboard.press('ControlOrMeta+z');
    await this.window.page.locator('.toasts li', { hasText: why }).getByLabel('Dismiss').click();
  }

  /** Compares the current range's row, on screen and exported, with the large figure. */
  private async checkTable(runIds: readonly string[], rate: string): Promise<void> {
    expect(await this.rowOf(this.setup).locator('strong').first().innerText()).toBe(rate);
    const table = (await this.window.exportTable()).filter((row) => row['source'] === 'measured');
    expect(table).toHaveLength(await this.window.ranges.count());
    const own = table.find((row) => row['pooled_runs']!.includes(runIds[0]!))!;
    expect(own['pooled_runs']!.split(' ').sort()).toEqual(runIds.toSorted());
    expect(percent(Number(own['split_vote_rate']))).toBe(rate);
  }

  private get listed(): Walk['runs'] {
    return this.runs.filter((run) => run.fault === null);
  }

  private rowOf({ maxMs, nodes }: Setup): Locator {
    const has = this.window.page.getByRole('button', {
      name: new RegExp(`^150–${maxMs} ms(, ${nodes} nodes)?$`),
    });
    return this.window.field('Ranges').locator('tbody tr:not(.predicted)', { has });
  }

  /** Exports, and compares the file with the setup and with the charts. */
  private async exportAsShown({ maxMs, nodes, fault }: Setup, rate: Locator): Promise<Row[]> {
    const rows = await this.window.exportTrials();
    const conditions = fault === null ? 'default' : `A ${fault}`;
    for (const row of rows) {
      expect(row).toMatchObject({ election_timeout_max_ms: `${maxMs}`, nodes: `${nodes}`, conditions });
    }
    expect(await rate.innerText()).toBe(rateOf(rows));
    const chart = this.window.field('Downtime').getByRole('img', { name: /^Downtime after/ });
    const p50 = async () => Number(/median ([\d.]+) ms/.exec((await chart.getAttribute('aria-label'))!)?.[1]);
    const medianMs = median(rows.map((row) => Number(row['downtime_ms'])));
    // The downtime of several runs appears once the lab has read them.
    await expect.poll(async () => Math.abs((await p50()) - medianMs)).toBeLessThan(0.51);
    return rows;
  }

  private async onNode(place: number, item: RegExp): Promise<void> {
    await this.window.page.locator('[data-node]').nth(place).press('Enter');
    await this.window.choose(item);
  }

  private pick<T>(items: readonly T[]): T {
    return items[Math.floor(this.random() * items.length)]!;
  }
}

const keyOf = ({ maxMs, nodes, fault }: Setup) => [maxMs, nodes, fault].join();
const runIdsOf = (rows: readonly Row[]) => [...new Set(rows.map((row) => row['run_id']!))].sort();
const rateOf = (rows: readonly Row[]): string =>
  percent(rows.filter((row) => row['split_vote'] === '1').length / rows.length);

let browser: Browser;
beforeAll(async () => {
  browser = await launchChromium();
});
afterAll(() => browser.close());

it.each(SEEDS)(
  'after each step of walk %i, the figures agree with each other and with the export',
  { timeout: 900_000 },
  async (seed) => {
    const lab = await serveLab({ cluster: { ...QUIET, latency: { kind: 'fixed', ms: 15 } } });
    const window = await LabWindow.open(browser, lab.url);
    onTestFinished(async () => {
      await window.page.context().close();
      await lab.end();
    });
    const random = seededRandom(seed, 0);
    const walk = new Walk(window, random);
    const round = () =>
      [...Object.keys(walk.actions), 'retune', 'measure']
        .map((name) => ({ name, order: random() }))
        .sort((a, b) => a.order - b.order)
        .map(({ name }) => name);
    const steps = ['measure', ...Array.from({ length: ROUNDS }, round).flat()];
    for (const [i, step] of steps.entries()) {
      try {
        await walk.actions[step]!();
        await walk.check();
      } catch (cause) {
        const screen = (await window.page.locator('body').innerText()).replace(/\s+/g, ' ');
        throw new Error(`After ${steps.slice(0, i + 1).join(', ')}; on screen: ${screen}`, { cause });
      }
    }
  },
);
