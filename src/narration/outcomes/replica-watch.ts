import type { NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import { type ClaimCluster, replicaEvidenceOf } from '../model/evidence.ts';
import type { OutcomeContent, OutcomeKind } from '../model/outcome.ts';
import { DiscardedWriteDetector } from './discard-watch.ts';
import { describeReplicas } from './replica-sentences.ts';
import { ClientWriteStatusLog } from './write-ledger.ts';

/** Replicas always differ while a write is on its way. A difference is reported once it outlasts this many message delays. */
const DELAYS_TO_REPORT = 10;

/** Long after an action, the interval between comparisons is this fraction of the time since the action. */
const QUIET_SHARE = 1 / 50;

const DIFFERENCES: readonly OutcomeKind[] = ['behind', 'diverged', 'differ'];

/** Returns a key for the difference that an outcome reports, ignoring which key the user was interested in. */
const differenceOf = ({ claim }: OutcomeContent): unknown => ({ ...claim?.evidence, key: null });

/** Compares the replicas repeatedly after an action, until they are equal, and reports what it finds. */
export class ReplicaConvergenceTracker {
  readonly ledger = new ClientWriteStatusLog();
  readonly #cluster: ClaimCluster;
  readonly #delayMicros: Micros;
  readonly #discards = new DiscardedWriteDetector();
  /** The time of the next comparison. Null while the replicas are not being watched. */
  dueMicros: Micros | null = null;
  #followedFromMicros: Micros = 0;
  #key: string | null = null;
  /** The present kind of difference, and when it began. */
  #difference: { readonly kind: OutcomeKind; readonly sinceMicros: Micros } | null = null;
  /** The kinds of difference that may still be reported. Each is reported at most once after an action. */
  #newsworthy: readonly OutcomeKind[] = [];
  /** The last difference that was reported. It is cleared when the replicas are equal. */
  #reported: OutcomeContent | null = null;
  /** True if convergence is reported even after a short difference, as it is after a write or a repair. */
  #reportsCatchingUp = false;

  #compared: {
    readonly inputs: readonly unknown[];
    readonly found: ReturnType<typeof replicaEvidenceOf>;
  } | null = null;

  constructor(cluster: ClaimCluster, delayMicros: Micros) {
    this.#cluster = cluster;
    this.#delayMicros = delayMicros;
  }

  /** Starts or restarts watching the replicas. `key` is the key that the user is most interested in. */
  follow(nowMicros: Micros, key: string | null, reportsCatchingUp: boolean): void {
    if (this.dueMicros === null)
      for (const { id } of this.#cluster.world.servers) this.#discards.restart(this.#cluster, id);
    this.dueMicros = nowMicros + this.#delayMicros;
    this.#followedFromMicros = nowMicros;
    this.#key = key ?? this.#key;
    this.#difference = null;
    // After a repair, a difference that is already known is no news.
    const known = key === null && reportsCatchingUp ? this.#reported?.kind : undefined;
    this.#newsworthy = DIFFERENCES.filter((kind) => kind !== known);
    this.#reportsCatchingUp = reportsCatchingUp;
  }

  /** Records that a server has restarted with only the data on its disk. */
  restart(node: NodeId): void {
    this.#discards.restart(this.#cluster, node);
  }

  /**
   * Compares the replicas, and returns an outcome if there is something to report. Call it at `dueMicros`. `isWaiting`
   * is true if the user's request has no reply yet.
   */
  check(nowMicros: Micros, isWaiting: boolean, isPartitioned: boolean): OutcomeContent | null {
    const found = this.#compare();
    const quietMicros = Math.floor((nowMicros - this.#followedFromMicros) * QUIET_SHARE);
    this.dueMicros =
      found === null
        ? null
        : nowMicros +
          Math.max(this.#delayMicros, Math.min(quietMicros, DELAYS_TO_REPORT * this.#delayMicros));
    if (found === null) return null;
    const discard = this.#discards.check(this.#cluster, found.conflicts, this.ledger);
    if (discard !== null) {
      this.#reported = describeReplicas(discard);
      return this.#reported;
    }
    const outcome = describeReplicas(found.evidence);
    if (outcome.kind !== 'converged' && outcome.kind !== 'agree')
      return this.#takeDifference(outcome, nowMicros);
    if (this.#discards.isPending) return null;
    const hasCaughtUp = this.#reportsCatchingUp && this.#difference !== null && !isWaiting;
    const isNews = this.#reported !== null || hasCaughtUp;
    if (!isWaiting || isNews) this.#difference = null;
    // The next difference is timed from its own start.
    else if (this.#difference !== null)
      this.#difference = { kind: outcome.kind, sinceMicros: nowMicros };
    if (isNews) this.#reportsCatchingUp = false;
    this.#reported = null;
    if (!isWaiting && !isPartitioned) this.dueMicros = null;
    return isNews ? outcome : null;
  }

  /** Compares the replicas, reusing the last result if no server has changed, as is usual in a quiet cluster. */
  #compare(): ReturnType<typeof replicaEvidenceOf> {
    const inputs = [this.#key, ...this.#cluster.world.servers];
    const last = this.#compared;
    if (
      last?.inputs.length === inputs.length &&
      inputs.every((each, index) => each === last.inputs[index])
    )
      return last.found;
    this.#compared = { inputs, found: replicaEvidenceOf(this.#cluster, this.#key) };
    return this.#compared.found;
  }

  #takeDifference(outcome: OutcomeContent, nowMicros: Micros): OutcomeContent | null {
    const { kind } = outcome;
    if (this.#difference?.kind !== kind) this.#difference = { kind, sinceMicros: nowMicros };
    const lasts = nowMicros - this.#difference.sinceMicros >= DELAYS_TO_REPORT * this.#delayMicros;
    if (!lasts || !this.#newsworthy.includes(kind)) return null;
    this.#newsworthy = kind === 'behind' ? ['diverged'] : [];
    const isNews = !isSameValue(
      differenceOf(outcome),
      this.#reported && differenceOf(this.#reported),
    );
    this.#reported = outcome;
    return isNews ? outcome : null;
  }
}
