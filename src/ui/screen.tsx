/* The screen is the second step in which a run's page loads: its captions, marks and side view. See `main/steps.ts`. */
import type { ComponentType } from 'react';
import { createGlobalStore } from '../runtime/stores.ts';
import { lazyComponent } from './lazy-component.tsx';
import { trackPending } from './pending.ts';

/** The number of screens that the displayed page lacks. A pair of protocols has two. */
const useMissingScreens = createGlobalStore(() => 0);

/** Returns whether the page has opened before its screen has arrived. */
export const isScreenLoading = (): boolean => useMissingScreens.getState() > 0;

/** Like `isScreenLoading`, as a hook. */
export const useIsScreenLoading = (): boolean => useMissingScreens((count) => count > 0);

/** Hides every `screenPart` until a load has settled, so that they all appear in one frame. */
export const hideScreenUntil = (load: Promise<unknown>): void => {
  useMissingScreens.setState((count) => count + 1);
  void trackPending(load.finally(() => useMissingScreens.setState((count) => count - 1)));
};

const partLoaders = new Set<() => Promise<unknown>>();

/**
 * Like `lazyComponent`, for a part without which a run's picture or caption would be incomplete. The build finds the
 * calls of this function and puts their modules in the screen's file, so the `import()` must be inside the call.
 */
export const screenPart = <Props extends object>(
  load: () => Promise<ComponentType<Props>>,
  Fallback?: ComponentType<Props>,
): ComponentType<Props> => {
  const Part = lazyComponent(load, Fallback, useIsScreenLoading);
  partLoaders.add(Part.preload);
  return Part;
};

/** Loads every `screenPart`, and those that they declare in turn. One that fails tries again when it is rendered. */
export const loadScreenParts = async (): Promise<void> => {
  const loaders = [...partLoaders];
  await Promise.allSettled(loaders.map((load) => load()));
  if (partLoaders.size > loaders.length) await loadScreenParts();
};
