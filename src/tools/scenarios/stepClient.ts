import type { NodeId } from '../../shared/basics/ids';
import type { Operation } from '../../shared/cluster/clientCommand';
import type { ClientStatus } from '../../shared/scenario/expectation';
import { encodeCommand } from '../../node/kv/command';
import type { SteppedCluster } from './steppedCluster';

/** Base client ID for a scenario's commands, above the IDs of the cluster's own clients. */
const FIRST_CLIENT_ID = 3_000_000;

export interface SentCommand {
  readonly name: string | null;
  readonly operation: Operation;
  status: ClientStatus;
}

/**
 * Sends a scenario's client commands. Unlike real clients, it never retries, so that the fate of each log entry stays
 * visible. It does follow redirects, because a non-leader has appended nothing.
 */
export class StepClients {
  readonly sent: SentCommand[] = [];
  readonly #cluster: SteppedCluster;
  readonly #onChange: () => void;

  constructor(cluster: SteppedCluster, onChange: () => void) {
    this.#cluster = cluster;
    this.#onChange = onChange;
  }

  /** Sends a command without waiting for the response, which has no timeout and updates the command's status. */
  send(operation: Operation, node: NodeId, name: string | null): void {
    const command: SentCommand = { name, operation, status: 'waiting' };
    const stamp = { clientId: FIRST_CLIENT_ID + this.sent.length, sequence: 1 };
    this.sent.push(command);
    const bytes = encodeCommand(
      operation.type === 'set' ? { ...operation, ...stamp, type: 'put' } : { ...operation, ...stamp },
    );
    void this.#ask(node, bytes).then((status) => {
      command.status = status;
      this.#onChange();
    });
    this.#onChange();
  }

  async #ask(node: NodeId, command: Uint8Array<ArrayBuffer>): Promise<ClientStatus> {
    const outcome = await this.#cluster.request(node, command);
    if (outcome === null) return 'unknown';
    if (outcome.ok) return 'committed';
    if (outcome.reason === 'lost') return 'unknown';
    const { leader } = outcome;
    return outcome.reason === 'notLeader' && leader !== null && leader !== node
      ? this.#ask(leader, command)
      : 'refused';
  }
}
