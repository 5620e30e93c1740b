import { describe, expect, it } from 'vitest';
import { DOCK_HEIGHT_LIMITS, parseStoredLayout, wholePageAddress } from './layout.ts';

it('the link to the full page keeps the embed’s time', () => {
  expect(wholePageAddress('https://host/a/?embed&x=1#/raft/wrong-side?t=1.284')).toBe(
    'https://host/a/?x=1#/raft/wrong-side?t=1.284',
  );
});

describe('the stored layout', () => {
  it('is restored as it was saved', () => {
    const left = {
      dockPanel: 'clients',
      isDockOpen: false,
      dockHeight: 300,
    } as const;
    expect(parseStoredLayout(JSON.stringify({ version: 2, ...left }))).toEqual(left);
  });

  it('from version 1 keeps its sizes, and a panel stays open only if the user adjusted it', () => {
    const untouched = {
      dockPanel: 'space-time',
      isDockOpen: true,
      dockHeight: 196,
      isSideOpen: true,
      sideWidth: 340,
    };
    const migrated = (changes: object) =>
      parseStoredLayout(JSON.stringify({ ...untouched, ...changes }));
    expect(migrated({})).toEqual(parseStoredLayout(null));
    expect(migrated({ dockPanel: 'logs' })).toEqual({
      dockPanel: 'clients',
      isDockOpen: true,
      dockHeight: 196,
    });
    const resized = { dockHeight: 300, sideWidth: 400 };
    const kept = { dockPanel: 'space-time', dockHeight: 300 };
    expect(migrated(resized)).toEqual({ ...kept, isDockOpen: true });
    const closed = { ...resized, isDockOpen: false, isSideOpen: false };
    expect(migrated(closed)).toEqual({ ...kept, dockPanel: 'messages', isDockOpen: false });
  });

  it.each(['{"version":2,"isSideOpen":true}', '{"isSideOpen":true,"sideWidth":400}'])(
    'opens Events in place of the Details column of %s',
    (text) => {
      expect(parseStoredLayout(text)).toMatchObject({ dockPanel: 'events', isDockOpen: true });
    },
  );

  it('is the default on a first visit or if the stored data is invalid', () => {
    const usual = parseStoredLayout(null);
    expect(usual).toMatchObject({ dockPanel: 'messages', isDockOpen: false });
    expect(parseStoredLayout('not JSON')).toEqual(usual);
    expect(parseStoredLayout('7')).toEqual(usual);
    expect(parseStoredLayout('{"dockPanel":"attic","dockHeight":"high"}')).toEqual(usual);
  });

  it('opens the replicas in place of the logs, which have left the dock', () => {
    expect(
      parseStoredLayout('{"version":2,"dockPanel":"logs","isDockOpen":true,"dockHeight":260}'),
    ).toMatchObject({ dockPanel: 'clients', isDockOpen: true, dockHeight: 260 });
  });

  it('turns a closed Space-time into Diagram only once', () => {
    const panelOf = (version: number) =>
      parseStoredLayout(JSON.stringify({ version, dockPanel: 'space-time' })).dockPanel;
    expect([2, 3].map(panelOf)).toEqual(['messages', 'space-time']);
  });

  it('clamps sizes to the resize limits', () => {
    expect(parseStoredLayout('{"dockHeight":5}')).toMatchObject({
      dockHeight: DOCK_HEIGHT_LIMITS.minimum,
    });
  });
});
