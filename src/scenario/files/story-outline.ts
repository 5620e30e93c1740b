import { protocols } from '../../protocols/index.ts';
import { parsePartialStory } from '../../story/parse-story.ts';
import { plainVocabulary } from '../../story/vocabulary.ts';
import { REAL_SYSTEMS } from '../real-systems.ts';

/** Parses a story without its protocol's own words, which is enough to find that protocol and any real system. */
export const parseOutline = (text: string): ReturnType<typeof parsePartialStory> =>
  parsePartialStory(text, {
    ...plainVocabulary,
    protocols,
    systems: REAL_SYSTEMS,
    safe: ['safe'],
    checkChange: () => 'The protocol is not known yet.',
  });
