import type { ShownClaim } from '../../testing/claim-checks.ts';

/** Returns the sender's state just after a claim's broadcast. It has the broadcast's ID, which tells equal values apart. */
export const broadcasterOf = <Server>(
  { request: named, run, value }: ShownClaim<Server>,
  noteId: string,
): Server => {
  // An experiment's answer names no request, and is about the latest one.
  const request =
    named ??
    run.operations.findLast(
      ({ invokedByEvent, operation }) =>
        invokedByEvent < run.eventCount && 'value' in operation && operation.value === value,
    );
  const start = [...run.records.between(0, run.eventCount)].find(
    ({ effects, operation }) =>
      operation === request?.id &&
      effects.some((each) => each.kind === 'note' && each.id === noteId),
  );
  if (!start?.after) throw new Error(`No server has broadcast ${request?.id}.`);
  return start.after.context as Server;
};
