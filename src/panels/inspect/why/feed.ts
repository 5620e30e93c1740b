import type { RunHistory } from '../../../session/history/run-history.ts';
import type { RuleId } from '../../../sim/data/identifiers.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { Records } from '../../../sim/run/records.ts';

/** A feed entry: one event or a group of link changes. */
export interface EventFeedLine {
  readonly record: EventRecord;
  readonly lastEvent: number;
  /** The epoch or tone that determines its colour. */
  readonly hue: ReturnType<RunHistory['hueAt']>;
}

/** The run data that the feed is built from. */
export interface EventFeedSource {
  readonly records: Records;
  readonly history: Pick<
    RunHistory,
    'moments' | 'momentsBefore' | 'lastEventOf' | 'hueAt' | 'momentRecords'
  >;
  /** The event count at the current time. Later events are hidden. */
  readonly eventCount: number;
}

/** Returns the latest feed entries, newest first: narrated events, or all events. */
export const eventFeedLines = (
  { records, history, eventCount }: EventFeedSource,
  showsAll: boolean,
  most: number,
): readonly EventFeedLine[] => {
  if (showsAll) {
    return [...records.between(Math.max(0, eventCount - most), eventCount)]
      .map((record) => ({
        record,
        lastEvent: record.index,
        hue: history.hueAt(record.node, record.index + 1),
      }))
      .reverse();
  }
  const end = history.momentsBefore(eventCount);
  const known = history.momentRecords.of(records);
  return history.moments
    .slice(Math.max(0, end - most), end)
    .flatMap((event) => {
      const record = known.at(event);
      if (record === undefined) return [];
      const hue = history.hueAt(record.node, event + 1);
      return [{ record, hue, lastEvent: Math.min(history.lastEventOf(event), eventCount - 1) }];
    })
    .reverse();
};

/** A formatted citation, such as `Raft §5.2`, with the rule's claim. */
export interface CitationLabel {
  /** The cited protocol rule, if any. */
  readonly rule: RuleId | null;
  readonly label: string;
  readonly claim: string | null;
  readonly url: string | null;
}

/** Returns a narration's citation, or null. */
export const citationOf = (
  protocol: Pick<Protocol, 'title' | 'paper' | 'rules'>,
  narration: Pick<NonNullable<ReturnType<Protocol['narrate']>>, 'rule' | 'citation'>,
): CitationLabel | null => {
  const rule = protocol.rules.find(({ id }) => id === narration.rule);
  const citation = narration.citation ?? rule?.citation;
  if (citation === undefined) return null;
  const source =
    citation.paper === protocol.paper.paper ? protocol.title : shortName(citation.paper);
  return {
    rule: rule?.id ?? null,
    label: `${source} ${citation.section.replace(/^\d+\.\d/, '§$&')}`,
    claim: rule ? `${rule.title}. ${rule.claim}` : null,
    url: citation.url ?? null,
  };
};

/** Shortens a reference to surnames and year: `Ongaro and Ousterhout (2014)`, `Bernstein et al. (1987)`. */
const shortName = (paper: string): string => {
  const parts = paper.split(', ');
  const last = parts.findIndex((part, index) => index < 6 && / and /.test(part) && isNames(part));
  const authors = parts.slice(0, parts.slice(0, last).every(isNames) ? last + 1 || 1 : 1);
  if (!authors.every(isNames)) return parts[0] ?? paper;
  const [first, ...others] = authors
    .flatMap((part) => part.split(' and '))
    .map((name) => name.split(' ').at(-1));
  const year = /\b(19|20)\d\d\b/.exec(paper)?.[0];
  const names = others.length > 1 ? `${first} et al.` : [first, ...others].join(' and ');
  return year === undefined ? names : `${names} (${year})`;
};

/** Whether a part of a reference consists of personal names, each of two to four capitalised words. */
const isNames = (part: string): boolean =>
  part.split(' and ').every((name) => /^\p{Lu}\S*( (\p{Lu}\S*|van|de|von)){1,3}$/u.test(name));
