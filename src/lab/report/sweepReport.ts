import { sweepFigure } from '../../shared/figures/sweepFigure';
import { capitalised, count, plural } from '../../shared/basics/format';
import type { SweepCell, SweepData, SweepInfo } from '../../shared/sweep/sweepData';
import { present, shownMetric } from '../../shared/sweep/presentation';
import { baseFacts, sweepAssumptions } from '../../shared/sweep/baseFacts';
import { kneeLook } from '../../shared/sweep/kneeLook';
import type { Metric } from '../../shared/results/metrics';
import { code, facts, figure, folded, lead, section, text, type Block } from '../../shared/blocks/blocks';
import { cellsTable, failedCellBlocks, winnersSection } from '../../shared/blocks/sweepBlocks';
import { warningsOnSweep } from '../../shared/blocks/sweepCaption';
import { axisLook, axisTitle, headlinesOf } from '../../shared/sweep/readings';
import { machinesInWords } from '../../shared/sweep/machines';
import { KIND_WORDS } from '../../shared/experiment/experimentKinds';
import { remarksOnSettings } from '../../shared/sweep/settingRemarks';
import { formatJson } from '../runs/jsonFile';
import { loadSweep, sweepInfo } from '../sweep/library';
import { readNamedSweep, type NamedSweepFile, type SweepFile } from '../sweep/sweepFiles';
import { sweepAnswer } from '../../shared/sweep/answer';
import { preferredCells } from '../../shared/sweep/preferredCells';
import { thin } from '../../shared/basics/histogram';
import { GLOSSARY } from '../../shared/report/glossary';
import { sameToTheByte, withShortLines } from './howToRepeat';
import { dayInWords, reportPage } from '../../shared/report/reportPage';
import { failureTables } from '../../shared/blocks/failureBlocks';
import { FAILURES } from '../../shared/cluster/failures';
import { AVAILABILITIES, AVAILABILITY_ABOUT } from '../../shared/results/availability';
import { failureTable, type FailureTable } from '../../shared/sweep/failureTable';

interface SweepReport extends Pick<SweepInfo, 'name' | 'tags' | 'note' | 'damage'> {
  readonly file: NamedSweepFile;
  readonly data: SweepData;
}

/** @throws LabError with the same codes as `loadSweep` */
export async function readSweepReport(sweepsFolder: string, sweepId: string): Promise<SweepReport> {
  const [{ name, tags, note, damage }, file, data] = await Promise.all([
    sweepInfo(sweepsFolder, sweepId),
    readNamedSweep(sweepsFolder, sweepId),
    loadSweep(sweepsFolder, sweepId),
  ]);
  return { name, tags, note, damage, file, data };
}

const FEW_CELLS = 60;
/** The most rows of the table on the first page. */
const LEADING_CELLS = 6;

export function sweepReportPage(
  { name, tags, note, damage, file, data }: SweepReport,
  chosen = present(data.sweep),
): string {
  const { sweep, cells, trialsDone, complete, cellsDone, machines = [] } = data;
  const shown = shownMetric(sweep, chosen.metric);
  const others = headlinesOf(sweep).filter((metric) => metric !== shown);
  const metrics = [shown, ...others];
  const axes = sweep.axes.map((axis) => axisLook(axis).label).join(' × ');
  const table = cellsTable(data, metrics);
  const failures = failureTable(sweep);
  const answer = trialsDone > 0 ? sweepAnswer(sweep, cells, shown, complete) : null;
  const figureOf = (metric: Metric): Block => {
    const knee = kneeLook(sweep, cells, chosen, metric, chosen.thresholds);
    const chart = sweepFigure({ name, sweep, cells, arrangement: chosen, metric, knee });
    return figure(chart, metric.about, chart.about);
  };
  return reportPage({
    kicker: [
      `sweep of ${sweep.base.engine === 'simulation' ? 'simulations' : 'measurements'}`,
      dayInWords(file.startedAt),
    ],
    title: name,
    about: [
      `${capitalised(axes)}: ${plural(cells.length, 'combination')} of settings${complete ? '' : ` (${count(cellsDone)} completed)`}, ${[plural(trialsDone, 'trial'), ...(answer ? [] : sweepAssumptions(sweep))].join(', ')}.`,
      damage,
    ],
    tags,
    note,
    blocks: [
      answer && [lead(answer.headline), text(answer.why)],
      failures === null
        ? [leadingTable(data, shown, metrics), figureOf(shown)]
        : [failureTables(failures, cells), failuresSection(failures)],
      text([
        ...(answer ? [] : remarksOnSettings(sweep)),
        ...warningsOnSweep(data),
        ...machinesInWords(machines),
      ]),
      failures === null && others.map((metric) => section(capitalised(metric.name), figureOf(metric))),
      winnersSection(data),
      settingsSection(file, data),
      section(
        'All cells',
        (cells.length > LEADING_CELLS || failures !== null) &&
          (cells.length <= FEW_CELLS ? table : folded(`${plural(cells.length, 'cell')}, one per row`, table)),
        failedCellBlocks(data),
      ),
      repeatSection(file),
      GLOSSARY,
    ],
    footer: `Made by Raft Lab ${file.versions.raftLab} from sweep ${file.sweepId}. Each cell’s trials are in its folder, all cells in cells.csv.`,
  });
}

/** Builds the first page's table: all cells of a small sweep, or else the recommended ones, or else the extremes. */
function leadingTable(data: SweepData, metric: Metric, columns: readonly Metric[]): Block | null {
  const { sweep, cells } = data;
  if (cells.length <= LEADING_CELLS) return cellsTable(data, columns);
  const preferred = preferredCells(sweep, cells).flatMap(({ cell }) => cells[cell] ?? []);
  if (preferred.length > 0) {
    const shown = thin(preferred, LEADING_CELLS);
    const which =
      shown.length < preferred.length ? `${shown.length} of the ${count(preferred.length)}` : 'The';
    return cellsTable(
      { ...data, cells: shown },
      columns,
      `${which} recommended ${preferred.length === 1 ? 'cell' : 'cells'}`,
    );
  }
  const valueOf = ({ summary }: SweepCell): number => metric.read(summary)?.value ?? NaN;
  const sorted = cells.filter((cell) => !Number.isNaN(valueOf(cell))).sort((a, b) => valueOf(a) - valueOf(b));
  const extremes = sorted.filter((_, at) => at === 0 || at === sorted.length - 1);
  return extremes.length === 0
    ? null
    : cellsTable(
        { ...data, cells: extremes },
        columns,
        `The cells with the lowest and the highest ${metric.name}`,
      );
}

function failuresSection({ failures }: FailureTable): Block | null {
  return section(
    'Failures and outcomes',
    facts(failures.map((name) => [name, FAILURES[name].about])),
    facts(AVAILABILITIES.map((outcome) => [outcome, AVAILABILITY_ABOUT[outcome]])),
  );
}

function settingsSection({ host, versions }: SweepFile, { sweep }: SweepData): Block | null {
  return section(
    'Settings',
    text(
      `${KIND_WORDS[sweep.base.kind].about} Each combination of the varied settings had its own trials. The cells ran in rotation, so that drift on the machine affects all of them equally.`,
    ),
    section(
      'Varied settings',
      facts(sweep.axes.map(axisLook).map((axis) => [axisTitle(axis), axis.values.join(' · ')])),
    ),
    section(
      'Fixed settings',
      facts([
        ...baseFacts(sweep).map(([name, value]) => [capitalised(name), value] as const),
        ['Ran on', `${host.cpu}, ${plural(host.cores, 'logical core')}; ${host.platform} ${host.release}`],
        versions.system !== undefined && ['Measured system', versions.system],
        ['Raft Lab, Node.js', `${versions.raftLab}, ${versions.node}`],
      ]),
    ),
  );
}

function repeatSection({ stem, sweep, versions }: NamedSweepFile): Block | null {
  const fileName = `${stem}.json`;
  return section(
    'How to reproduce',
    text(
      `Save the sweep below as ${fileName}, and run it${sweep.base.engine === 'simulation' ? sameToTheByte(versions) : ''}.`,
    ),
    code(`raft-lab sweep ${fileName}`),
    code(withShortLines(formatJson(sweep)), 'The sweep, including all defaults'),
  );
}
