/* The panels around the stage, each with a placeholder of its size, so that nothing moves when it arrives. */
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { Logo } from '../../common/Logo.tsx';
import band from '../../run/story/StoryBand.module.css';
import timeBar from '../playback/TimeBar.module.css';
import topBar from '../top-bar/TopBar.module.css';

/** The caption and the toolbar measure their text, so they also wait for the font. */
const loadPanels = async () => {
  const font = document.fonts
    ?.load(`1em ${getComputedStyle(document.body).fontFamily}`)
    .catch(() => {});
  const { PlayButton, RunTopBar, SeekStatus, Steps, StoryBand, TimeBar, Timeline, ToolRow } =
    await import('./first-panels.ts');
  await font;
  return { PlayButton, RunTopBar, SeekStatus, Steps, StoryBand, TimeBar, Timeline, ToolRow };
};

export const RunTopBar = lazyComponent(
  async () => (await loadPanels()).RunTopBar,
  () => (
    <header className={topBar['bar']} data-loading>
      <span className={topBar['brand']}>
        <Logo />
      </span>
    </header>
  ),
);

export const StoryBand = lazyComponent(
  async () => (await loadPanels()).StoryBand,
  () => <div className={band['band']} data-loading />,
);

export const TimeBar = lazyComponent(
  async () => (await loadPanels()).TimeBar,
  () => <div className={timeBar['bar']} />,
);

// The rows of these have a fixed height.
export const Timeline = lazyComponent(async () => (await loadPanels()).Timeline);
export const Steps = lazyComponent(async () => (await loadPanels()).Steps);
export const PlayButton = lazyComponent(async () => (await loadPanels()).PlayButton);
export const SeekStatus = lazyComponent(async () => (await loadPanels()).SeekStatus);
export const ToolRow = lazyComponent(async () => (await loadPanels()).ToolRow);

/** Loads the panels, so that they are part of the next render. */
export const preloadPanels = (): Promise<unknown> =>
  Promise.allSettled(
    [RunTopBar, StoryBand, TimeBar, Timeline, Steps, PlayButton, SeekStatus, ToolRow].map((panel) =>
      panel.preload(),
    ),
  );
