import { HOST_ARGUMENT, areOrders } from '../shared/cluster/control/hosted';
import type { ToNode } from '../shared/cluster/control/toNode';
import { LabError } from '../shared/basics/errors';
import { PreciseClock } from './clock';
import { failureOf, openControl, understoodByNode } from './controlChannel';
import { Instances } from './hosting/instances';
import { SharedSocket } from './hosting/sharedSocket';
import { RaftNode } from './node';
import { SessionPriority } from './sessionPriority';
import { measureTimerResolution, setTimerResolution } from './timerResolution';
import { collectGarbage, quietenV8, shortenCollections } from './v8Housekeeping';
import { warmUpElection, warmUpClock } from './warmUp';
import { prepareProcess } from './hosting/prepareProcess';

/** Main program of a forked process that runs one node, or hosts nodes of many clusters. It exits with the lab. */

/** Interval between checks that the parent process is alive, in case a closed channel goes unnoticed. */
const PARENT_CHECK_MS = 500;

const isHost = process.argv.includes(HOST_ARGUMENT);

const priority = new SessionPriority();
let node: RaftNode | null = null;
let instances: Instances | null = null;
let failing = false;

const control = openControl(receive, () => {
  process.exit(0);
});
if (control === null) {
  process.stderr.write(
    'This program is one node of a cluster, and is started by the lab. Try: npm run lab -- up\n',
  );
  process.exit(2);
}
const { send, sendLast } = control;

// A terminal sends Ctrl+C and Ctrl+\ to the whole process group. Ignore them: the lab decides when its nodes stop.
for (const signal of ['SIGINT', 'SIGQUIT'] as const) process.on(signal, () => undefined);
process.on('uncaughtException', fail);

if (isHost) shortenCollections();
else quietenV8();

const parent = process.ppid;
setInterval(() => {
  if (process.ppid !== parent) process.exit(0);
}, PARENT_CHECK_MS).unref();

// Warm up before reporting ready, so that a pre-forked process has compiled most of the code that an election runs.
const clock = new PreciseClock();
warmUpElection();
getReady().catch(fail);

async function getReady(): Promise<void> {
  const timers = await measureTimerResolution();
  setTimerResolution(timers);
  await warmUpClock(clock);
  if (isHost) instances = new Instances(clock, await SharedSocket.open(clock), send);
  if (isHost) prepareProcess();
  collectGarbage();
  send({ type: 'ready', timers });
}

function receive(data: unknown): void {
  try {
    if (instances !== null && areOrders(data)) instances.receive(data);
    else handle(understoodByNode(data));
  } catch (error) {
    fail(error);
  }
}

function handle(message: ToNode): void {
  if (message.type === 'start') {
    if (node !== null) throw new LabError('bad-argument', 'The node has already been started.');
    node = new RaftNode(message.config, { send, exit }, clock);
    node.listen().catch(fail);
    return;
  }
  if (message.type === 'hectic') priority.setYielding(message.isHectic);
  if (node !== null) node.handle(message);
  else if (message.type === 'stop') exit(null);
  else throw new LabError('bad-argument', `The node was sent "${message.type}" before it was started.`);
}

function exit(reason: LabError | null): void {
  if (reason === null) process.exit(0);
  fail(reason);
}

/** Reports a fatal error to the lab and exits with code 1. */
function fail(error: unknown): void {
  if (failing) return;
  failing = true;
  sendLast(failureOf(error), () => {
    process.exit(1);
  });
}
