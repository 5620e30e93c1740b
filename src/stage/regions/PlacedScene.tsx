import { lazyComponent } from '../../ui/lazy-component.tsx';
import { Scene, type SceneProps } from '../Scene.tsx';

/** The scene of a cluster that is placed in regions. */
export const PlacedScene = lazyComponent(async () => {
  const { regionCode } = await import('./region-code.ts');
  return (props: SceneProps) => <Scene {...props} regionCode={regionCode} />;
});
