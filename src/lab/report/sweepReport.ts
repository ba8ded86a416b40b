import { sweepFigure } from '../../shared/figures/sweepFigure';
import { capitalised, count, plural } from '../../shared/basics/format';
import type { SweepData, SweepInfo } from '../../shared/sweep/sweepData';
import { arrange } from '../../shared/sweep/arrangement';
import { baseFacts } from '../../shared/sweep/baseFacts';
import { kneeLook, type KneeLook } from '../../shared/sweep/kneeLook';
import type { Metric } from '../../shared/results/metrics';
import { readingParts, summaryWords, type ReadingWords } from '../../shared/results/metricWords';
import { valuesOf } from '../../shared/sweep/grid';
import { remarksOnSweep } from '../../shared/predict/machineRemarks';
import { skippedInSweep } from '../../shared/experiment/skippedFaults';
import { axisLook, axisTitle, headlinesOf, settingsOf } from '../../shared/sweep/readings';
import { DEFAULT_THRESHOLDS } from '../../shared/sweep/thresholds';
import { machinesInWords } from '../../shared/sweep/machines';
import { KIND_WORDS } from '../../shared/experiment/experimentKinds';
import { formatJson } from '../runs/jsonFile';
import { loadSweep, sweepInfo } from '../sweep/library';
import { readSweepFile, type SweepFile } from '../sweep/sweepFiles';
import { figure, htmlPage } from './htmlPage';
import { html, type Content, type Markup } from './markup';
import { glossary } from './glossary';
import { sameToTheByte, withShortLines } from './howToRepeat';
import { labelsOf } from './labels';
import { table } from './table';

/** A sweep on disk: its labels, its settings and the results of its cells. */
export interface SweepReport extends Pick<SweepInfo, 'name' | 'tags' | 'note' | 'damage'> {
  readonly file: SweepFile;
  readonly data: SweepData;
}

/** @throws LabError as `loadSweep` */
export async function readSweepReport(sweepsFolder: string, sweepId: string): Promise<SweepReport> {
  const [{ name, tags, note, damage }, file, data] = await Promise.all([
    sweepInfo(sweepsFolder, sweepId),
    readSweepFile(sweepsFolder, sweepId),
    loadSweep(sweepsFolder, sweepId),
  ]);
  return { name, tags, note, damage, file, data };
}

/** The report of a sweep: a map of each number one looks for, where it becomes good enough, and all cells. */
export function sweepReportPage(report: SweepReport): string {
  const { name, file, data } = report;
  const { sweep } = data;
  const metrics = headlinesOf(sweep);
  const arrangement = arrange(sweep.axes);
  const found = metrics.map((metric) => ({
    metric,
    knee: kneeLook(sweep.axes, data.cells, arrangement, metric, DEFAULT_THRESHOLDS),
  }));
  return htmlPage(
    name,
    html`${head(report)}
      <section class="answer">
        ${found.slice(0, 1).map(({ metric, knee }) => html`<p class="lead">${rangeInWords(data, metric, knee)}</p>`)}
        ${[...skippedInSweep(data.cells), ...remarksOnSweep(data), ...machinesInWords(data.machines ?? [])].map((sentence) => html`<p>${sentence}</p>`)}
      </section>
      ${found.map(
        ({ metric, knee }) =>
          html`<section>
            <h2>${capitalised(metric.name)}</h2>
            ${figure(sweepFigure({ sweep, cells: data.cells, arrangement, metric, knee }), [
              `${metric.about} `,
              knee.sentence,
            ])}
          </section>`,
      )}
      ${settingsSection(file, data)} ${cellsSection(data, metrics)} ${repeat(file)} ${glossary()}
      <footer>
        Made by Raft Lab ${file.versions.raftLab} from sweep ${file.sweepId}. Each cell’s trials are in its
        folder, all cells in cells.csv.
      </footer>`,
  );
}

function head({ name, tags, note, damage, file: { startedAt }, data }: SweepReport): Markup {
  const { sweep, cells, trialsDone, complete, cellsDone } = data;
  const day = new Intl.DateTimeFormat('en-GB', { dateStyle: 'long', timeZone: 'UTC' });
  const axes = sweep.axes.map((axis) => axisLook(axis).label);
  return html`<header>
    <p class="kicker">
      Raft Lab · sweep of ${sweep.base.engine === 'simulation' ? 'simulations' : 'measurements'} ·
      ${day.format(new Date(startedAt))}
    </p>
    <h1>${name}</h1>
    <p class="about">
      ${capitalised(axes.join(' × '))}: ${plural(cells.length, 'combination')} of
      settings${complete ? '' : ` (${count(cellsDone)} completed)`}, ${plural(trialsDone, 'trial')}.
    </p>
    ${damage === null ? null : html`<p class="about">${damage}</p>`} ${labelsOf({ tags, note })}
  </header>`;
}

function rangeInWords(data: SweepData, metric: Metric, { sentence }: KneeLook): string {
  const known = data.cells.flatMap((cell) => {
    const reading = metric.read(cell.summary);
    return reading === null ? [] : [{ cell, value: reading.value }];
  });
  if (known.length === 0) return `No cell has a ${metric.name} yet.`;
  const sorted = known.toSorted((a, b) => a.value - b.value);
  const inWords = (at: (typeof known)[number] | undefined): string =>
    at === undefined ? '' : `${summaryWords(metric, at.cell.summary)} at ${placeInWords(data, at.cell.cell)}`;
  const range = `The ${metric.name} ranges from ${inWords(sorted[0])} to ${inWords(sorted.at(-1))}.`;
  return `${range} ${sentence}`.trimEnd();
}

function placeInWords({ sweep }: SweepData, cell: number): string {
  return settingsOf(sweep.axes.map(axisLook), cell)
    .map(([name, value]) => `${name.toLowerCase()} ${value}`)
    .join(', ');
}

function settingsSection({ host, versions }: SweepFile, { sweep }: SweepData): Markup {
  return html`<section>
    <h2>Settings</h2>
    <p>
      ${KIND_WORDS[sweep.base.kind].about} Each combination of the varied settings had its own trials. The
      cells ran in rotation, so that drift on the machine affects all of them equally.
    </p>
    ${table({
      kind: 'words',
      caption: 'Varied settings',
      head: ['Setting', 'Values'],
      rows: sweep.axes.map(axisLook).map((axis) => [axisTitle(axis), axis.values.join(' · ')]),
    })}
    ${table({
      kind: 'words',
      caption: 'Fixed settings',
      head: ['Setting', 'Value'],
      rows: [
        ...baseFacts(sweep).map(([name, value]) => [capitalised(name), value]),
        ['Ran on', `${host.cpu}, ${plural(host.cores, 'logical core')}; ${host.platform} ${host.release}`],
        ...(versions.system === undefined ? [] : [['Measured system', versions.system]]),
        ['Raft Lab, Node.js', `${versions.raftLab}, ${versions.node}`],
      ],
    })}
  </section>`;
}

/** With more cells than this the table is folded away. */
const FEW_CELLS = 60;

function cellsSection({ sweep, cells }: SweepData, metrics: readonly Metric[]): Markup {
  const axes = sweep.axes.map(axisLook);
  const allClean = cells.every(({ summary }) => summary.clean === summary.trials);
  const rows = table({
    kind: 'numbers',
    caption: 'All cells, with 95% CIs where known',
    head: [
      ...axes.map(axisTitle),
      'trials',
      ...(allClean ? [] : ['clean']),
      ...metrics.map(({ name }) => name),
    ],
    rows: cells.map((cell) => [
      ...valuesOf(axes, cell.cell),
      count(cell.summary.trials),
      ...(allClean ? [] : [count(cell.summary.clean)]),
      ...(cell.problem === null
        ? metrics.map((metric) => estimate(readingParts(metric, metric.read(cell.summary))))
        : [cell.problem, ...metrics.slice(1).map(() => '')]),
    ]),
  });
  return html`<section>
    <h2>All cells</h2>
    ${
      cells.length <= FEW_CELLS
        ? rows
        : html`<details>
            <summary>${plural(cells.length, 'cell')}, one per row</summary>
            ${rows}
          </details>`
    }
  </section>`;
}

/** "12.3%", and its interval "9.1–15.0%" beneath. */
function estimate({ value, interval }: ReadingWords): Content {
  return interval === null
    ? html`<b>${value}</b>`
    : html`<b>${value}</b> <span class="soft range">${interval}</span>`;
}

function repeat({ sweepId, sweep, versions }: SweepFile): Markup {
  const fileName = `${sweepId}.json`;
  return html`<section>
    <h2>How to reproduce</h2>
    <p>
      Save the sweep below as <code>${fileName}</code>, and run
      it${sweep.base.engine === 'simulation' ? sameToTheByte(versions) : ''}.
    </p>
    <pre class="command">${`raft-lab sweep ${fileName}`}</pre>
    <details open>
      <summary>The sweep, including all defaults</summary>
      <pre>${withShortLines(formatJson(sweep))}</pre>
    </details>
  </section>`;
}
