import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { parseScenarioFile } from '../../scenario/files/file.ts';
import { loadStepsForUserStory } from '../../session/story/edited-run.ts';
import { storyStopsIn } from '../../session/story/story-state.ts';
import files from './released/files-02bcc8c6.json';

describe('a stored story', () => {
  const released = JSON.parse(files['edited-captions.json']);
  const borrowedIn = async (captions) => {
    const { scenario } = parseScenarioFile(JSON.stringify({ ...released, captions }));
    await loadStepsForUserStory({ protocol: await loadProtocol(scenario.protocol), scenario });
    return storyStopsIn(scenario).map(({ step }) => step !== undefined);
  };
  const reworded = released.captions.map((each) => ({ ...each, text: 'Mine.' }));

  it('regains every picture if an earlier release saved it', async () => {
    expect(await borrowedIn(released.captions)).not.toContain(false);
    expect(await borrowedIn(reworded)).not.toContain(false);
  });

  it('keeps the pictures of an added stop and a highlight', async () => {
    const [first, second, ...rest] = reworded;
    const added = { atMicros: first.atMicros + 500, text: 'Added.' };
    const highlighted = { ...second, points: [{ kind: 'node', node: 'n1' }] };
    expect(await borrowedIn([first, added, highlighted, ...rest])).toEqual([
      true,
      false,
      false,
      ...rest.map(() => true),
    ]);
  });

  it('is no edited run if it was written by hand', async () => {
    const captions = released.script.map(({ atMicros }) => ({ atMicros, text: 'Mine.' }));
    expect(await borrowedIn(captions)).not.toContain(true);
    expect(
      await borrowedIn([...captions, reworded[5], { atMicros: 1_750_000, text: 'Late.' }]),
    ).not.toContain(true);
  });
});
