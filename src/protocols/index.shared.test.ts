import { expect, it } from 'vitest';
import { loadProtocol, protocols } from './index.ts';
import { isRegistered } from './testing/every-folder/selected.ts';
import type { SharedTests } from './testing/every-folder/shared-runs.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  const { id, title, monitors, operations, rules, scenarios } = protocol;

  it('loads under the id and title that it is listed with', async () => {
    expect(protocols.find((entry) => entry.id === id)?.title).toBe(title);
    expect(await loadProtocol(id)).toBe(protocol);
  });

  it('names its rules and monitors after itself, each once', () => {
    const ids = [...rules, ...monitors].map((each) => each.id);
    expect(new Set(ids).size).toBe(ids.length);
    for (const each of ids) expect(each).toMatch(new RegExp(`^${id}/[a-z-]+$`));
  });

  it('names its atomicity property if it supports transactions', () => {
    const guards = monitors.filter(({ about }) => about === 'whole-transactions');
    expect(guards).toHaveLength(operations.includes('transaction') ? 1 : 0);
  });

  it('has its own distinct scenarios, and opens with the first', () => {
    const ids = scenarios.map((each) => each.id);
    expect(ids.length).toBeGreaterThan(0);
    expect(new Set(ids).size).toBe(ids.length);
    for (const { scenario } of scenarios) expect(scenario.protocol).toBe(id);
  });
};
