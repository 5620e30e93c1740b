// The panels around the stage. A link shows its cluster before it loads them.
export { PlayButton, SeekStatus } from '../../run/playback/playback-controls.tsx';
export { Steps } from '../../run/story/Steps.tsx';
export { StoryBand } from '../../run/story/StoryBand.tsx';
export { ToolRow } from '../../run/tools/ToolRow.tsx';
export { TimeBar, Timeline } from '../playback/TimeBar.tsx';
export { RunTopBar } from '../top-bar/RunTopBar.tsx';
