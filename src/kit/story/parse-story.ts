// A released import path.

export {
  /** @deprecated */ defineStories as libraryOf,
} from '../../story/parse-story.ts';
