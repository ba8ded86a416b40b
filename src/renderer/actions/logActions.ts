import { ArrowRightToLine, ListOrdered, ScanSearch, SendHorizontal } from '@lucide/vue';
import { useLogsStore } from '../state/logs/logsStore';
import { useScenarioStore } from '../state/scenario/scenarioStore';
import { useViewStore } from '../state/view/viewStore';
import type { LabAction } from './action';

export function logActions() {
  const view = useViewStore();
  const logs = useLogsStore();
  const scenarios = useScenarioStore();

  /** Whether a scenario is on screen, in which case the logs are already visible. */
  const inScenario = (): boolean => view.screen === 'learn' && scenarios.progress !== null;

  function show(): void {
    if (inScenario()) return;
    view.screen = 'live';
    view.lowerRow = 'logs';
  }

  return {
    toggleLogs: {
      id: 'toggleLogs',
      title: 'Logs or charts',
      about: 'Switches the lower panel between the nodes’ logs and the charts.',
      group: 'View',
      keys: ['l'],
      icon: ListOrdered,
      blocked: () => null,
      run: () => {
        if (view.screen === 'live' && view.lowerRow === 'logs') view.lowerRow = 'charts';
        else show();
      },
    },
    sendCommand: {
      id: 'sendCommand',
      title: 'Send a command',
      about: 'Sets, gets or deletes a key of the replicated store, as a client of the cluster.',
      group: 'View',
      keys: ['c'],
      icon: SendHorizontal,
      blocked: () => null,
      run: () => {
        show();
        if (inScenario() && scenarios.stage !== 'takenOver') void scenarios.takeOver();
        logs.focused = 'client';
      },
    },
    goToEntry: {
      id: 'goToEntry',
      title: 'Go to entry…',
      about: 'Scrolls the logs to an index.',
      group: 'View',
      keys: [],
      icon: ScanSearch,
      blocked: () => null,
      run: () => {
        show();
        logs.focused = 'goTo';
      },
    },
    followNewest: {
      id: 'followNewest',
      title: 'Follow newest entries',
      about: 'Keeps the newest entries of the logs in view.',
      group: 'View',
      keys: [],
      icon: ArrowRightToLine,
      blocked: () => null,
      run: () => {
        show();
        logs.follow();
      },
    },
  } satisfies Record<string, LabAction>;
}
