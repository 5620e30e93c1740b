import { isChanged } from '../../sim/changes/changes.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Refusal } from '../../sim/protocol/election.ts';
import type { EventRecord, MessageInFlight } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { loadedElection } from './loaded-votes.ts';

/** Returns the step that asked to send a message. One disk write may hold back the replies of several steps. */
const sendingStepOf = ({ records }: Run, sent: MessageInFlight): EventRecord | undefined => {
  const record = records.at(sent.cause);
  if (record?.kind !== 'diskDone') return record;
  const isAlike = ({ message, to }: Pick<MessageInFlight, 'message' | 'to'>): boolean =>
    to === sent.to && isSameValue(message, sent.message);
  const steps = [...records.between(Math.max(0, record.cause), record.index)].filter(
    ({ effects, kind, node }) =>
      node === sent.from &&
      kind !== 'diskDone' &&
      effects.some((effect) => effect.kind === 'send' && isAlike(effect)),
  );
  const earlier = record.sent.filter(
    (other) => other.copy === 0 && other.sequence < sent.sequence && isAlike(other),
  );
  return steps[earlier.length];
};

/** Returns why a message refuses a candidate, or null if it does not. A changed algorithm may not have the original's reasons. */
export const refusalOf = (run: Run, sent: MessageInFlight): Refusal | null => {
  const { protocol, scenario } = run;
  const election = loadedElection(protocol);
  if (election === undefined || isChanged(scenario)) return null;
  if (protocol.describeMessage(sent.message).family !== 'refusal') return null;
  const [refusal] = (sendingStepOf(run, sent)?.effects ?? []).flatMap(
    (effect) => (effect.kind === 'note' && election.refusalIn(effect)) || [],
  );
  return refusal ?? null;
};

/** Says in a sentence why a message refuses a candidate, or returns null if it does not. */
export const explainRefusal = (run: Run, sent: MessageInFlight): string | null => {
  const refusal = refusalOf(run, sent);
  return refusal && `${sent.from} refuses ${sent.to} because ${refusal.because}.`;
};
