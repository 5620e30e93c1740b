import { createContext, type ReactNode } from 'react';

/** The stage with its frame loop, for a slide that shows a cluster. Panels may not import it. */
export const StageContext = createContext<ReactNode>(null);
