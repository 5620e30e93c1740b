import { describe, expect, it } from 'vitest';
import { formatListing } from '../../kit/algorithm/format.ts';
import { findLine } from '../../kit/algorithm/listing.ts';
import { loadListing } from '../../kit/algorithm/parse.ts';
import { lineOfBlank } from '../../kit/algorithm/slots.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { fileVocabulary, readScenarioFile } from '../../scenario/files/read-file.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { resolveLink } from '../../scenario/links/resolve-link.ts';
import { blanksOf } from '../../sim/changes/blank.ts';
import { printStory, storyOfScenario } from '../../story/print-story.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { changedListingOf } from '../algorithm/changed-listing.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { applySetup, changeFormula } from './apply-setup.ts';

describe.each(['raft', 'paxos', 'two-phase-commit', 'abd'])('a changed blank of %s', (id) => {
  it('keeps the actions, survives another size, and can be reset and undone', async () => {
    const protocol = await loadProtocol(id);
    const { run, session, settle } = await openFreePlay(protocol);
    const blank =
      blanksOf(protocol).find(({ kind }) => kind === 'restart') ?? blanksOf(protocol)[0];
    const changes = { [blank.id]: blank.suggestions[0] };
    const scenarioAfter = (act) => {
      act();
      settle();
      expect(run().scenario.script.map(({ intervention }) => intervention.kind)).toEqual([
        'operation',
      ]);
      return run().scenario;
    };
    const { nodes } = scenarioAfter(() => sendDefaultWrite(undefined, session));
    expect(scenarioAfter(() => changeFormula(session, blank, blank.suggestions[0]))).toMatchObject({
      changes,
    });
    expect(scenarioAfter(() => applySetup(session, { nodes: nodes + 1 }))).toMatchObject({
      changes,
      nodes: nodes + 1,
    });
    expect(scenarioAfter(() => changeFormula(session, blank, null))).not.toHaveProperty('changes');
    expect(scenarioAfter(() => session.undo())).toMatchObject({ changes });
  });

  it('travels in links, story text and the copied listing', async () => {
    const protocol = await loadProtocol(id);
    const blanks = blanksOf(protocol);
    const changes = Object.fromEntries(blanks.map((each) => [each.id, each.suggestions.at(-1)]));
    const scenario = {
      protocol: id,
      seed: 1,
      nodes: 3,
      clients: [],
      script: [],
      untilMicros: 1_000,
      changes,
    };
    const text = printStory(storyOfScenario(scenario), fileVocabulary(protocol));
    expect(await readScenarioFile(text, loadProtocol)).toMatchObject({ scenario });
    const { hash } = encodeLink({ scenario }, protocol.scenarios);
    expect(await resolveLink(decodeLink(hash), loadProtocol)).toMatchObject({ scenario });
    const listing = await loadListing(protocol);
    const copied = formatListing(changedListingOf(listing, changes));
    for (const blank of blanks) {
      const line = lineOfBlank(listing, blank.id);
      expect(findLine(listing, blank.id)).toBe(line);
      expect(copied).toContain(changes[blank.id]);
      expect(copied).toContain(`was: ${line.text}`);
    }
  });
});

it.each([
  ['next-term', 'currentTerm - 5'],
  ['recorded-match', 'if match > 1 then 1 / 0 else match'],
])(
  'keeps a formula for %s that stops the run, says why, and recovers on Reset',
  async (id, formula) => {
    const protocol = await loadProtocol('raft');
    const { run, session, settle } = await openFreePlay(protocol);
    const blank = blanksOf(protocol).find((each) => each.id === id);
    sendDefaultWrite(undefined, session);
    session.seekTo(2_000_000);
    settle();
    changeFormula(session, blank, formula);
    settle();
    expect(run().scenario.changes).toEqual({ [id]: formula });
    expect(session.store.getState().actionError?.text).toContain(`"${id}"`);
    changeFormula(session, blank, null);
    settle();
    expect(run().scenario).not.toHaveProperty('changes');
    expect(run().scenario.script).toHaveLength(1);
    expect(session.store.getState().actionError).toBeNull();
  },
);
