import { nodeTimeoutWords } from '../../shared/cluster/nodeTimeouts';
import { delayWithTail, medianOf, p99Of } from '../../shared/delays/delayTail';
import { formatDistribution, type Distribution } from '../../shared/delays/distribution';
import { lossOf, type NamedFile } from '../../shared/delays/linkFiles';
import { hasLatencyLink } from '../../shared/delays/places';
import { defaultHeartbeatMs, simulationOf } from '../../shared/experiment/liveSettings';
import type { RangeAdvice } from '../../shared/predict/advice';
import { withTimeouts } from '../../shared/predict/timeouts';
import type { ClusterDescription } from '../../shared/predict/description';
import { flagOf, SETTINGS, type SettingId } from '../../shared/settings/settings';
import { flagWords, longDelaysOf, shellLine } from './measureCommand';

/** The settings that the table keeps. It varies PreVote and CheckQuorum, and each failure brings its own load. */
const KEPT: readonly SettingId[] = [
  ...(['nodes', 'electionTimeout', 'heartbeat', 'candidateTimeout', 'leader', 'down'] as const),
  ...(['latency', 'places', 'loss', 'transport', 'blockingWrites', 'leaseReads'] as const),
  ...(['persist', 'timerNoise', 'timerQuantum', 'timerPhase'] as const),
];
const AXES = ['failure=all', 'pre-vote=off,on', 'check-quorum=off,on'];

/**
 * Returns the command line that simulates every named failure of a cluster, with and without PreVote and CheckQuorum.
 *
 * @param files the files from which the cluster's delays were read
 * @param advice its recommended timeouts replace current ones that elect no leader, with which no trial could begin
 */
export function failuresCommand(
  stated: ClusterDescription,
  files: readonly NamedFile[],
  advice: RangeAdvice | null,
): string {
  const cluster =
    advice?.current.outlook.p99DowntimeMs === null ? withTimeouts(stated, advice.recommended) : stated;
  const { down, leader, candidateTimeout, timerNoise, timerQuantumMs, timerPhase } = cluster;
  const simulation = simulationOf(cluster, { down, leader, candidateTimeout });
  const environment = { ...simulation.environment, timerNoise, timerQuantumMs, timerPhase };
  const experiment = { ...simulation, environment };
  // Left out, the loss would be that of a ping file.
  const isStated = (id: SettingId): boolean => id === 'loss' && lossOf(files) > 0;
  const isNeedless: Partial<Record<SettingId, boolean>> = {
    electionTimeout: SETTINGS.electionTimeout.isDefault(experiment),
    heartbeat: cluster.heartbeatMs === defaultHeartbeatMs(experiment),
    latency: !hasLatencyLink(cluster),
  };
  const flags = KEPT.filter((id) => !isNeedless[id]).flatMap((id) =>
    isStated(id) ? [`--${flagOf(id)}`, SETTINGS[id].read(experiment)] : flagWords(id, experiment),
  );
  const shortened = longDelaysOf(experiment).reduce((words, delay) => {
    const [long, short] = [formatDistribution(delay), inShort(delay, files)];
    return words.map((word) => word.replaceAll(long, () => short));
  }, flags);
  return shellLine([
    ...['raft-lab', 'sweep', '--engine', 'simulation'],
    ...shortened,
    ...nodeTimeoutWords(experiment.conditions.nodeTimeouts).flatMap((range) => ['--node-timeout', range]),
    ...AXES.flatMap((axis) => ['--vary', axis]),
  ]);
}

/** Names the file of a delay with many samples, or else a distribution with the same median and p99. */
function inShort(delay: Distribution, files: readonly NamedFile[]): string {
  const samples = formatDistribution(delay);
  const file = files.find((one) => formatDistribution(one.delay) === samples);
  return file ? `empirical:${file.name}` : formatDistribution(delayWithTail(medianOf(delay), p99Of(delay)));
}
