import { FolderOpen } from '@lucide/vue';
import { textOfFile } from '../../shared/basics/decodeText';
import { useDiagnosisStore } from '../state/diagnosis/diagnosisStore';
import { chosenFiles } from '../state/diagnosis/logFiles';
import { useDraftStore } from '../state/experiments/draftStore';
import { useSweepStore } from '../state/experiments/sweepStore';
import { useRunsStore } from '../state/runs/runsStore';
import { useSafetyStore } from '../state/safety/safetyStore';
import { useScenarioStore } from '../state/scenario/scenarioStore';
import { useViewStore } from '../state/view/viewStore';
import type { LabAction } from './action';

/** An action that asks for files. FilePickers.vue gives each one a file input with the action's ID. */
export interface OpenAction extends LabAction {
  readonly input: { readonly label: string; readonly accept?: string; readonly multiple?: boolean };
  /** Reads the chosen files, and shows them on their screen. @throws Error with a message for the user */
  open(files: readonly [File, ...File[]]): Promise<void>;
}

const YAML_OR_JSON = '.yaml,.yml,.json';

const picking = (id: string): Omit<LabAction, 'title' | 'about'> => ({
  id,
  group: 'View',
  keys: [],
  icon: FolderOpen,
  blocked: () => null,
  run: () => document.getElementById(id)?.click(),
});

export function openActions() {
  const view = useViewStore();
  const runs = useRunsStore();
  const form = useDraftStore();
  const sweeps = useSweepStore();
  const scenarios = useScenarioStore();
  const diagnosis = useDiagnosisStore();
  const safety = useSafetyStore();

  return {
    openTrials: {
      ...picking('openTrials'),
      title: 'Open a trials CSV…',
      about: 'Imports a trials CSV as a run. You can also drop the file on Runs.',
      keys: ['mod+o'],
      input: { label: 'CSV to import', accept: '.csv,text/csv', multiple: true },
      async open(files) {
        view.screen = 'runs';
        runs.close();
        await runs.importFiles(files);
      },
    },
    openSweep: {
      ...picking('openSweep'),
      title: 'Open a sweep or experiment…',
      about: 'Loads a sweep file into the form, or an experiment file as a sweep of one cell (YAML or JSON).',
      input: { label: 'Sweep or experiment file', accept: YAML_OR_JSON },
      async open([file]) {
        const text = await textOfFile(file, 'experiment', file.name);
        await form.load(text, file.name);
        view.screen = 'experiments';
        await sweeps.show([]);
      },
    },
    openScenario: {
      ...picking('openScenario'),
      title: 'Open a scenario…',
      about: 'Runs a scenario or lesson from a YAML or JSON file.',
      input: { label: 'Scenario file', accept: YAML_OR_JSON },
      blocked: () => (scenarios.opening ? 'A scenario is being opened.' : null),
      async open([file]) {
        const text = await textOfFile(file, 'scenario', file.name);
        view.screen = 'learn';
        await scenarios.open({ fileName: file.name, text });
      },
    },
    openLogs: {
      ...picking('openLogs'),
      title: 'Open server logs…',
      about: 'Adds log files to Diagnose.',
      input: { label: 'Log files', multiple: true },
      open: (files) => diagnosis.add(chosenFiles(files)),
    },
    openTrace: {
      ...picking('openTrace'),
      title: 'Open a trace…',
      about: 'Checks a trace or a client history for safety violations.',
      input: { label: 'Trace', accept: '.jsonl,.ndjson,.json,.edn,.log,.txt', multiple: true },
      blocked: () => (safety.isReading ? 'A trace is being checked.' : null),
      async open(files) {
        safety.open = true;
        await safety.checkFiles(files);
      },
    },
  } satisfies Record<string, OpenAction>;
}
