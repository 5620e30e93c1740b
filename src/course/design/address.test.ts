import { describe, expect, it } from 'vitest';
import { normalizeLink } from '../../scenario/links/link-text.ts';
import { packText } from '../../scenario/links/pack-text.ts';
import { WORLD_REGIONS } from '../../sim/scenario/world-regions.ts';
import { designAddress, type OwnProblem, problemLimits, readDesignAddress } from './address.ts';
import { COVERED_FAILURES } from './problem.ts';
import { PROBLEMS } from './problems.ts';

const { requirements, start, users } = PROBLEMS[0]!;
const OWN: OwnProblem = { title: '<b>Tickets</b> & “more”?', users, requirements, start };
const ownLink = (changes: object): string =>
  `#/design/own/1/${packText(JSON.stringify({ ...OWN, ...changes }))}`;

describe('a link to a design problem', () => {
  it('carries every prepared solution, and survives an email', () => {
    for (const problem of PROBLEMS)
      for (const { design, dropped } of problem.solutions) {
        const linked = {
          problem,
          attempt: { design, dropped: dropped === undefined ? [] : [dropped] },
        };
        expect(readDesignAddress(normalizeLink(`${designAddress(linked)}.`))).toEqual(linked);
      }
  });

  it('carries the largest problem that the editor can make', () => {
    const regions = WORLD_REGIONS.slice(0, problemLimits.users);
    const problem: OwnProblem = {
      title: Array.from({ length: problemLimits.titleCharacters }, (_, index) =>
        String.fromCodePoint(0x4e00 + index * 97),
      ).join(''),
      users: regions,
      requirements: Array.from({ length: problemLimits.requirements }, (_, index) => ({
        kind: 'time',
        request: 'write',
        users: regions,
        limitMillis: problemLimits.limitMillis - index,
        failures: COVERED_FAILURES,
      })),
      start: { protocol: 'dynamo', modes: { N: 7, R: 4, W: 4 }, servers: WORLD_REGIONS },
    };
    const linked = { problem, attempt: { design: problem.start, dropped: [] } };
    expect(readDesignAddress(designAddress(linked))).toEqual(linked);
  });

  it('never opens another problem or design when it is cut short', () => {
    const link = designAddress({ problem: OWN, attempt: { design: start, dropped: [] } });
    for (let length = '#/design/own'.length; length < link.length; length++) {
      const read = readDesignAddress(link.slice(0, length));
      if (typeof read === 'string') expect(read).toMatch(/cut short|damaged/);
      else expect(read).toEqual({ problem: OWN });
    }
  });

  it.each([
    ['#/design/ordres', /Did you mean "orders"/],
    ['#/design/own/2/abc', /another version/],
    [`#/design/own/1/${'A'.repeat(100_000)}`, /too large/],
    [ownLink({ title: 'a'.repeat(100_000) }), /too large/],
    [ownLink({ title: ' ' }), /A title has 1 to 200/],
    [ownLink({ users: ['atlantis'] }), /not on the map/],
    [ownLink({ users: ['tokyo'] }), /region without users/],
    [ownLink({ users: ['dublin', 'dublin'] }), /twice/],
    [ownLink({ requirements: [] }), /1 to 8 requirements/],
    [ownLink({ requirements: [{ ...requirements[0], limitMillis: 0.5 }] }), /whole number/],
    [ownLink({ start: { ...start, servers: ['dublin'] } }), /2 to 7 servers/],
    [ownLink({ start: { ...start, modes: { reads: 'never' } } }), /does not offer/],
    [`#/design/blog?design=${packText('[')}`, /wrong form/],
    [
      designAddress({ problem: PROBLEMS[0]!, attempt: { design: start, dropped: [1] } }),
      /conflicts with no other/,
    ],
  ])('explains mistake %#', (link, sentence) => {
    expect(readDesignAddress(link)).toMatch(sentence);
  });
});
