import type { Command } from '../../terminal/commandLine/command';

interface Listed {
  /** In the list of all commands, and on top of the command's own help. */
  readonly about: string;
  /** Whether the computer is kept from sleeping while it runs. */
  readonly blocksSleep?: true;
  /** Its flags and its work, which take longer to load than most answers do. */
  readonly load: () => Promise<Command>;
}

/** All commands by name, in the order of help. Each is in the file of its name, and what it prints in `printed/`. */
export const COMMANDS: Readonly<Record<string, Listed>> = {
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
  worker: {
    about: 'Run as a worker for sweeps distributed with sweep --on',
    blocksSleep: true,
    load: async () => (await import('../../tools/workers/cli/command')).worker,
  },
  run: {
    about: 'Run the experiment in a YAML or JSON file',
    blocksSleep: true,
    load: async () => (await import('./commands/run')).run,
  },
  diagnose: {
    about: 'Explain the leader elections in logs, and suggest settings that would have prevented them',
    load: async () => (await import('../../tools/diagnose/cli/command')).diagnose,
  },
  watch: {
    about: 'Watch a running etcd, read-only: elections, pauses, disk and network delays',
    blocksSleep: true,
    load: async () => (await import('../../tools/watch/cli/command')).watch,
  },
  scenario: {
    about:
      'Play a scenario step by step on real nodes and check the outcome; without a name, list the scenarios',
    blocksSleep: true,
    load: async () => (await import('../../tools/scenarios/cli/command')).scenario,
  },
  schema: {
    about: 'Print the JSON Schema of experiment files, for editors',
    load: async () => (await import('./commands/schema')).schema,
  },
  predict: {
    about: 'Predict the outcome of leader crashes, from theory and simulation',
    load: async () => (await import('./commands/predict')).predict,
  },
  advise: {
    about:
      'Find an election timeout and heartbeat interval that meet your goals, as configuration for your system',
    load: async () => (await import('../../tools/advisor/cli/command')).advise,
  },
  reproduce: {
    about: 'Reproduce a published experiment: fig16 (the Raft paper) or thesis-wan (Ongaro’s thesis)',
    blocksSleep: true,
    load: async () => (await import('../../tools/reproduce/cli/command')).reproduce,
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
    about: 'Import a trials CSV as a run',
    load: async () => (await import('./commands/import')).importTrials,
  },
  report: {
    about: 'Write a single-page HTML report of a run, comparison or sweep',
    load: async () => (await import('./commands/report')).report,
  },
  check: {
    about: 'Check a Raft trace or a Jepsen history for safety and linearizability',
    load: async () => (await import('../../tools/check/cli/command')).check,
  },
  serve: {
    about: 'Serve the window to a browser on this machine',
    load: async () => (await import('./commands/serve')).serve,
  },
};
