import { createContext, type ReactNode } from 'react';

/**
 * Provides the stage, with its frame loop, to a slide that shows a cluster. It is passed through a context because
 * panels may not import the stage.
 */
export const StageContext = createContext<ReactNode>(null);
