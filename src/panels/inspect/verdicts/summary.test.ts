import { describe, expect, it } from 'vitest';
import {
  type AvailabilityFacts,
  arrangeVerdictLines,
  availabilityLine,
  linesToShow,
  safetyLines,
  type VerdictSummaryLine,
  violationLine,
} from './summary.ts';
import type { ShownVerdict } from './verdicts.ts';

const verdict = (
  status: ShownVerdict['status'],
  changes: Partial<ShownVerdict> = {},
): ShownVerdict => ({
  id: 'order',
  title: 'Total order',
  group: 'protocol',
  claim: '',
  source: '',
  status,
  isGuaranteed: true,
  sentence: null,
  at: null,
  ...changes,
});

const printed = ({ tone, headline, text }: VerdictSummaryLine) => `${tone} ${headline}: ${text}`;
const safety = (...verdicts: ShownVerdict[]) => safetyLines(verdicts, new Set()).map(printed);
const holds = verdict('holds');
const allowed = verdict('broken', {
  title: 'No false suspicion',
  cause: 'allows',
  isGuaranteed: false,
});

describe('the summary of safety', () => {
  it('counts the pending properties, but not those that hold', () => {
    const pending = verdict('undecided', { isLiveness: true });
    expect(safety(holds, verdict('doesNotApply'), pending)).toEqual([
      'good Safe: 1 property is pending.',
    ]);
  });

  it('reports a checker that has failed, instead of checking forever', () => {
    const lines = safetyLines([holds, verdict('judging')], new Set(), 'It stopped.');
    expect(lines.map(printed)).toEqual(['caution Unchecked: It stopped.']);
  });

  it('does not say safe while a safety property is pending, or if none was judged', () => {
    expect(safety(holds, verdict('judging'))).toEqual([
      'plain Checking: No property is violated so far.',
    ]);
    expect(safety(holds, verdict('undecided'))[0]).toMatch(/^plain Undecided/);
    expect(safety(verdict('doesNotApply'))[0]).toMatch(/^plain Unchecked/);
    expect(safety(verdict('holds', { isLiveness: true }))[0]).toMatch(/^plain Unchecked/);
  });

  it('shows an allowed anomaly in amber, beside the guarantees that hold', () => {
    expect(safety(holds, allowed)).toEqual([
      'caution Allowed anomaly: False suspicion.',
      'good Guarantees hold: No other property is violated.',
    ]);
    expect(safety(holds, allowed, verdict('undecided'))[1]).toMatch(/^plain/);
  });

  it('calls an excused deadline missed, since the replicas may agree by now', () => {
    const late = { title: 'Convergence', cause: 'allows', isExcused: true, isLiveness: true };
    expect(violationLine(late)).toMatchObject({ tone: 'caution', headline: 'Missed deadline' });
  });

  it('does not call a second allowed anomaly a violation beside the guarantees', () => {
    expect(safety(holds, allowed, allowed)[1]).toBe(
      'good Guarantees hold: 1 more anomaly is allowed.',
    );
  });

  it('shows lost safety outside the assumptions in red, and lost progress in amber', () => {
    const lineOf = (isLiveness) =>
      safety(verdict('broken', { cause: 'assumption', isLiveness }))[0];
    expect(lineOf(false)).toBe('bad Expected violation: of “Total order”.');
    expect(lineOf(true)).toBe('caution Expected violation: of “Total order”.');
  });

  it('never hides a broken guarantee behind an allowed anomaly', () => {
    expect(safety(allowed, holds, verdict('broken', { cause: 'rule' }))).toEqual([
      'bad Violated: Total order, with a rule switched off.',
      'plain Other properties: 1 more property is violated.',
    ]);
  });
});

describe('the summary of availability', () => {
  const line = (changes: Partial<AvailabilityFacts>) =>
    printed(
      availabilityLine({
        isLeaderless: false,
        limited: [],
        timeouts: [],
        waits: [],
        vacantRole: null,
        ...changes,
      }),
    );

  it('names the servers that cannot serve, and why', () => {
    const side = {
      servers: ['n4', 'n5'],
      sinceMicros: 940_000,
      able: false,
      text: '2 of 5 servers cannot commit',
    } as const;
    expect(line({ limited: [{ ...side, servers: ['n1'], able: 'partly' }, side] })).toBe(
      'caution Unavailable at n4, n5: since 0.940 s, as expected: 2 of 5 servers cannot commit.',
    );
  });

  it('reports a timeout, whether or not the client is waiting again', () => {
    const timeouts = [{ client: 'c1', operation: { kind: 'put', key: 'x', value: '7' } }] as const;
    for (const waits of [[], [{ client: 'c1', waitedMicros: 400_000 }]])
      expect(line({ timeouts, waits })).toBe(
        'caution Timeouts: c1’s request to write x=7 timed out.',
      );
  });

  it('does not call a user’s protocol without clients available', () => {
    const idle = { isLeaderless: false, limited: [], timeouts: [], waits: [], vacantRole: null };
    const shown = (changes: Partial<AvailabilityFacts>) =>
      linesToShow([availabilityLine({ ...idle, isUnused: true, ...changes })], true);
    expect(shown({})).toEqual([]);
    const stuck = { nodes: ['n2'], text: 'n2 stays in “wanted”.' };
    expect(shown({ stuck })).toMatchObject([{ headline: 'Stuck at n2' }]);
  });

  it('says available only with a leader and without long waits', () => {
    expect(line({})).toMatch(/^good Available/);
    expect(line({ isLeaderless: true })).toBe('caution Waiting: The cluster has no leader.');
    expect(line({ vacantRole: 'primary' })).toMatch(/^caution Waiting: The primary has stopped/);
    expect(line({ waits: [{ client: 'c2', waitedMicros: 400_000 }] })).toMatch(
      /^caution Waiting: c2 has/,
    );
  });
});

describe('the two lines of verdicts', () => {
  const waiting: VerdictSummaryLine = { tone: 'caution', headline: 'Waiting', text: '' };
  const headlines = (...verdicts: ShownVerdict[]) =>
    arrangeVerdictLines(safetyLines(verdicts, new Set()), [waiting]).map((lines) =>
      lines.map(({ headline }) => headline),
    );

  it('have safety above availability', () => {
    expect(headlines(holds)).toEqual([['Safe'], ['Waiting']]);
  });

  it('give a violation a whole line, and begin the other with its problem', () => {
    expect(headlines(holds, allowed)).toEqual([
      ['Allowed anomaly'],
      ['Waiting', 'Guarantees hold'],
    ]);
  });
});
