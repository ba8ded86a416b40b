import { seededRandom } from '../../../src/node/random';
import { majorityOf } from '../../../src/shared/basics/ids';
import { REGIONS } from '../../../src/shared/delays/regions';
import { typedName } from '../../../src/terminal/commandLine/words';

/** The flags of `predict` that a random cluster never has, each with the reason. */
export const EXCLUDED = {
  system: 'the Raft core does not follow another system’s rules',
  stall: 'the simulated core never stalls; spuriousModel.test.ts covers stalls',
  stallsPerDay: 'the simulated core never stalls',
  writeRate: 'the simulated core writes only for its load, which is drawn',
  clients: 'the simulation has no closed-loop clients',
  valueSize: 'the simulation sends only empty writes',
  reads: 'the simulation sends only empty writes',
  keySkew: 'the simulation sends only empty writes',
  trials: 'the choice of a range does not depend on the sample',
  seed: 'the choice of a range does not depend on the sample',
  json: 'it changes only the output',
};

const LAN = ['0.3', '1', 'uniform:0.2:2', 'lognormal:0.5:0.8', '0.5+0.5%:exponential:30'];
const WAN = ['5', '15', '40', 'normal:20:4', 'lognormal:10:0.5', 'exponential:8', 'empirical:2/3/3/4/25'];
const DISKS = ['1', '10', '30', 'lognormal:1:0.7', 'lognormal:4:0.6', 'lognormal:12:0.8', 'lognormal:25:1'];
const UNEVEN_DISKS = ['2+0.1%:200', '1+1%:exponential:60', 'uniform:5:60', 'exponential:15'];

type Value = string | number | boolean;

/** The chances, and the flags that were drawn before. */
interface Drawn extends Partial<
  Record<
    'places' | 'latency' | 'electionTimeout' | 'nodeTimeout' | 'timerQuantum' | 'persist' | 'load' | 'loss',
    Value
  >
> {
  readonly pick: <T extends Value[]>(...values: T) => T[number];
  readonly maybe: (chance: number) => boolean;
  readonly nodes: number;
}
type Draws = Record<string, (drawn: Drawn) => Value>;

/** How each other flag is drawn, given the earlier ones. `true` turns a switch on, and `false` leaves a flag out. */
export const DRAWS = {
  nodes: ({ pick }) => pick(3, 3, 3, 4, 5, 5, 7),
  places: ({ pick, maybe, nodes }) => {
    const names = maybe(0.6) ? REGIONS.map(({ site }) => site) : ['a', 'b', 'c'];
    const sites = Array.from({ length: nodes }, () => pick(...names));
    const roundTrips = names.length > 3 ? '' : `@${pick(2, 22, 70, 'lognormal:30:0.3')}`;
    return maybe(0.45) && new Set(sites).size > 1 && sites.join('+') + roundTrips;
  },
  latency: ({ pick, places }) => (places ? pick(...LAN) : pick(...LAN, ...WAN)),
  jitter: ({ pick, maybe, latency }) => Number(latency) > 0 && maybe(0.4) && pick(0.1, 0.5) * Number(latency),
  loss: ({ pick }) => pick(false, false, false, '0.01%', '0.1%', '1%', '3%'),
  preVote: ({ maybe }) => maybe(0.7),
  checkQuorum: ({ maybe }) => maybe(0.7),
  electionTimeout: ({ pick }) =>
    pick('150-300', '150-300', '150-600', '25-300', '50-100', '300-600', '1000-2000'),
  heartbeat: ({ pick }) => pick(false, false, '10%', '33%'),
  nodeTimeout: ({ maybe, pick, electionTimeout }) => {
    const [minMs = 0, maxMs = 0] = String(electionTimeout).split('-').map(Number);
    return maybe(0.12) && `${pick('A', 'B', 'A+C')}=${minMs}-${(minMs + maxMs) / 2}`;
  },
  candidateTimeout: ({ maybe, pick }) => maybe(0.1) && pick('300-600', '1000-2000'),
  leader: ({ maybe, nodeTimeout }) => !nodeTimeout && maybe(0.1) && 'B',
  down: ({ maybe, nodes }) => nodes - 2 >= majorityOf(nodes) && maybe(0.3) && 'A',
  persist: ({ maybe, pick }) => maybe(0.8) && pick(...DISKS, ...UNEVEN_DISKS),
  durability: ({ maybe, pick, persist }) => !persist && maybe(0.6) && pick('os', 'memory'),
  timerNoise: ({ maybe, pick }) =>
    maybe(0.2) && pick('uniform:0:2', 'exponential:10', 'lognormal:2:0.8', '0+0.1%:100'),
  timerQuantum: ({ maybe, pick }) => maybe(0.15) && pick(1, 4, 10, 16),
  timerPhase: ({ maybe, timerQuantum }) => Boolean(timerQuantum) && maybe(0.5) && 'own',
  load: ({ pick }) => pick(false, false, 1, 5, 10, 10, 50, 300),
  arrivals: ({ maybe, load }) => Boolean(load) && maybe(0.5) && 'poisson',
  leaseReads: ({ maybe }) => maybe(0.15),
  transport: ({ pick }) => pick(false, false, 'udp', 'tcp'),
  blockingWrites: ({ maybe }) => maybe(0.25),
} satisfies Draws;

/** Returns the flags of a realistic cluster. */
export function randomCluster(seed: number): string {
  return drawnBy(DRAWS, seed);
}

/** Returns the flags of a cluster with loss, a slow disk or both, whose traits are unstated. */
export function lossyOrSlowCluster(seed: number): string {
  const { nodes, latency, preVote, checkQuorum, electionTimeout, load, arrivals } = DRAWS;
  const loss = ({ pick }: Drawn) => pick(false, false, '0.1%', '1%', '3%');
  const persist = ({ pick, maybe, loss: isLossy }: Drawn) =>
    (!isLossy || maybe(0.5)) &&
    pick('lognormal:5:0.7', 'lognormal:12:0.8', 'lognormal:25:1', ...UNEVEN_DISKS);
  return drawnBy(
    { nodes, latency, loss, persist, preVote, checkQuorum, electionTimeout, load, arrivals },
    seed,
  );
}

/** Returns the flags of a cluster that often lacks what an offer would bring. */
export function improvableCluster(seed: number): string {
  const { nodes, places, latency, loss, persist, transport, down } = DRAWS;
  const switches = {
    preVote: ({ maybe }) => maybe(0.35),
    checkQuorum: ({ maybe }) => maybe(0.25),
    blockingWrites: ({ maybe }) => maybe(0.35),
  } satisfies Draws;
  return drawnBy({ nodes, places, latency, loss, persist, transport, down, ...switches }, seed);
}

/** Returns the flags of a cluster whose timeouts are too long for a downtime goal, with that goal. */
export function clusterWithGoal(seed: number): string {
  const { nodes, latency, preVote, checkQuorum, transport } = DRAWS;
  const draws = {
    loss: ({ pick }) => pick(false, false, '0.01%', '0.1%'),
    persist: ({ pick }) => pick(false, '2', 'lognormal:1:0.7', 'lognormal:3:0.6', '10'),
    electionTimeout: ({ pick }) => pick('1000-2000', '1000-1200', '3000-6000'),
    heartbeat: ({ pick }) => pick(false, '10%', '25%'),
    writeRate: ({ pick }) => pick(false, 50, 500),
    goalP99: ({ pick }) => pick(600, 800, 1000, 1500, 2000),
  } satisfies Draws;
  return drawnBy({ nodes, latency, preVote, checkQuorum, transport, ...draws }, seed);
}

function drawnBy(draws: Draws, seed: number): string {
  const random = seededRandom(seed);
  const pick = (...values: Value[]) => values[Math.floor(random() * values.length)];
  const maybe = (chance: number) => random() < chance;
  const drawn: Record<string, Value> = {};
  for (const [flag, draw] of Object.entries(draws)) drawn[flag] = draw({ pick, maybe, ...drawn } as never);
  return Object.entries(drawn)
    .filter(([, value]) => value !== false)
    .map(([flag, value]) => (value === true ? typedName(flag) : `${typedName(flag)} ${String(value)}`))
    .join(' ');
}
