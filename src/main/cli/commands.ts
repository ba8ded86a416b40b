import type { ListedCommand } from '../../terminal/commandLine/command';
import { TOOLS } from '../toolList';

const CORE: Readonly<Record<string, ListedCommand>> = {
  up: {
    about: 'Start a cluster and print its events; Ctrl+\\ kills the leader, Ctrl+C stops the cluster',
    load: async () => (await import('./commands/up')).up,
  },
  measure: {
    about:
      'Crash the leader repeatedly and measure split votes and downtime; --kind selects other experiments',
    blocksSleep: true,
    load: async () => (await import('./commands/measure')).measure,
  },
  sweep: {
    about: 'Measure every combination of several settings',
    blocksSleep: true,
    load: async () => (await import('./commands/sweep')).sweep,
  },
  run: {
    about: 'Run the experiment in a YAML or JSON file',
    blocksSleep: true,
    load: async () => (await import('./commands/run')).run,
  },
  schema: {
    about: 'Print the JSON Schema of experiment files, for editors',
    load: async () => (await import('./commands/schema')).schema,
  },
  runs: {
    about: 'List runs, optionally only those that match all the given words',
    load: async () => (await import('./commands/runs')).runs,
  },
  sweeps: {
    about: 'List sweeps, optionally only those that match all the given words',
    load: async () => (await import('./commands/sweeps')).sweeps,
  },
  label: {
    about: 'Name, tag, annotate or pin a run or a sweep',
    load: async () => (await import('./commands/label')).label,
  },
  compare: {
    about: 'Compare runs with the first one',
    load: async () => (await import('./commands/compare')).compare,
  },
  import: {
    about: 'Import the runs of a trials CSV',
    load: async () => (await import('./commands/import')).importTrials,
  },
  report: {
    about: 'Write a single-page HTML report of a run, comparison or sweep, or a CSV of runs',
    load: async () => (await import('./commands/report')).report,
  },
  app: {
    about: 'Open the desktop app, or your browser if that fails; the first start downloads Electron',
    load: async () => (await import('./commands/app')).app,
  },
  serve: {
    about: 'Serve the window to a browser on this machine',
    load: async () => (await import('./commands/serve')).serve,
  },
};

/** The commands of the core and the tools by name, in the order in which `help` lists them. */
export const COMMANDS: Readonly<Record<string, ListedCommand>> = Object.fromEntries(
  [CORE, ...TOOLS.map((tool) => tool.commands)].flatMap((commands) => Object.entries(commands)),
);
