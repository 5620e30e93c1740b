// A released import path.

export {
  /** @deprecated */ fixedLatencies as even,
} from '../../story/vocabulary.ts';
