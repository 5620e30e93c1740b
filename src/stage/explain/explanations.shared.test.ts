import { expect, it } from 'vitest';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { loadGlossaryTerms } from '../../session/view/load-terms.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { findTermDefinition, indexDefinitions } from './definitions.ts';
import { explainStageElement } from './explain-mark.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol, runs) => {
  it('defines every role and epoch of its stories, and explains each mark in one sentence', async () => {
    const definitions = indexDefinitions(protocol.id, await loadGlossaryTerms(protocol.id));
    const words = new Set<string>();
    const sentences = new Set<string>();
    for (const { scenario } of protocol.scenarios.filter((each) => each.scenario.captions)) {
      const run = runs.of(scenario);
      for (const { atMicros } of scenario.captions) {
        run.seekTo(Math.min(atMicros, run.knownUntilMicros));
        const view = new StageViewModelBuilder().build(run);
        const explain = (mark) => sentences.add(explainStageElement(view, definitions, mark));
        for (const { epoch, id: node, status } of view.nodes.values()) {
          const text = view.labels.get(node).role;
          if (text !== '' && status === 'up') words.add(text);
          if (epoch !== null) words.add(protocol.epochWord);
          for (const kind of ['node', 'role', 'epoch']) explain({ kind, node, text });
        }
        for (const message of view.messages) explain({ kind: 'message', message });
        for (const loss of view.losses) explain({ kind: 'loss', loss });
      }
    }
    expect([...words].filter((word) => !findTermDefinition(definitions, word))).toEqual([]);
    expect([...sentences].filter((text) => /undefined|\. [A-Z]|[^.]$/.test(text))).toEqual([]);
  });
};
