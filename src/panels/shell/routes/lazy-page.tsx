import type { ComponentType } from 'react';
import { useIsPresentedOrEmbedded } from '../../../session/page/layout.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { TopBar } from '../top-bar/TopBar.tsx';

const LoadingPage = () => {
  const hasBar = !useIsPresentedOrEmbedded();
  return (
    <div data-loading>
      {hasBar && <TopBar />}
      <p className="first-loading">Loading…</p>
    </div>
  );
};

/** Returns a page that loads its code on first use, and keeps the site's navigation on screen until then. */
export const lazyPage = <Props extends object>(
  load: () => Promise<ComponentType<Props>>,
): ReturnType<typeof lazyComponent<Props>> => lazyComponent<Props>(load, LoadingPage);
