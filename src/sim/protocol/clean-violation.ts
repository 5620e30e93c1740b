import { isText } from '../data/type-guards.ts';
import type { Place } from './copies.ts';
import type { EvidencePlace, Violation } from './monitor.ts';

/** A longer label would cover the stage. */
const MAX_LABEL_LENGTH = 60;
const MAX_ROLE_LENGTH = 16;

const readPlace = (value: unknown): Place | null => {
  const { index, key, kind, log, name } = Object(value);
  if (kind === 'key' && isText(key)) return { kind, key };
  if (kind === 'slot' && isText(name)) return { kind, name };
  return kind === 'index' && Number.isInteger(index) && index > 0
    ? { kind, index, ...(isText(log) && { log }) }
    : null;
};

const readEvidence = (value: unknown): readonly EvidencePlace[] => {
  const { node, place: given, role } = Object(value);
  const place = readPlace(given);
  const hasRole = isText(role) && role.length <= MAX_ROLE_LENGTH;
  return isText(node) ? [{ node, ...(place && { place }), ...(hasRole && { role }) }] : [];
};

/** Drops a malformed label, and malformed or repeated evidence. Users' monitors need not be type-checked. */
export const cleanViolation = ({ at, label, ...violation }: Violation): Violation => ({
  ...violation,
  ...(isText(label) && label.trim() !== '' && label.length <= MAX_LABEL_LENGTH && { label }),
  ...(Array.isArray(at) && {
    at: [...new Map(at.flatMap(readEvidence).map((each) => [JSON.stringify(each), each])).values()],
  }),
});
