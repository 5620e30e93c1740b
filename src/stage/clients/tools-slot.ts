import { lazyComponent } from '../../ui/lazy-component.tsx';

/** A card's Write and Read, which load with the toolbar. */
export const CardTools = lazyComponent(async () => (await import('./CardTools.tsx')).CardTools);
