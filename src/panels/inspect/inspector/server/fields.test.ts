import { describe, expect, it } from 'vitest';
import { toDataFields } from './fields.ts';

describe('the contents of a message', () => {
  it('are fields by name, entry by entry', () => {
    expect(
      toDataFields({ term: 3, entries: [{ term: 2, command: { kind: 'put', key: 'x' } }] }),
    ).toEqual([
      { kind: 'value', name: 'term', text: '3' },
      {
        kind: 'fields',
        name: 'entries',
        fields: [
          {
            kind: 'fields',
            name: '1',
            fields: [
              { kind: 'value', name: 'term', text: '2' },
              {
                kind: 'fields',
                name: 'command',
                fields: [
                  { kind: 'value', name: 'kind', text: 'put' },
                  { kind: 'value', name: 'key', text: 'x' },
                ],
              },
            ],
          },
        ],
      },
    ]);
  });

  it('are shown as names and values, never as JSON', () => {
    const text = JSON.stringify(toDataFields({ prevLogIndex: 4, votes: ['n1', 'n2'], none: [] }));
    expect(text).toContain('"name":"prev log index"');
    expect(text).toContain('[n1, n2]');
    expect(text).toContain('"text":"empty"');
  });

  it('format operations and requests like the rest of the page', () => {
    const command = {
      operation: { kind: 'put', key: 'x', value: '6' },
      request: { client: 'c2', sequence: 3 },
    };
    expect(toDataFields({ command })).toEqual([
      {
        kind: 'fields',
        name: 'command',
        fields: [
          { kind: 'value', name: 'operation', text: 'put x=6' },
          { kind: 'value', name: 'request', text: 'c2#3' },
        ],
      },
    ]);
  });

  it('show the end of a long list and the number of omitted items', () => {
    const fields = toDataFields({ all: Array.from({ length: 20 }, (_, at) => ({ at })) });
    expect(fields[0]).toMatchObject({
      fields: [
        { name: 'before', text: '12 more' },
        ...Array.from({ length: 8 }, (_, place) => ({ name: `${13 + place}` })),
      ],
    });
  });
});
