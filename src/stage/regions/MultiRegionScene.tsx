import { lazyComponent } from '../../ui/lazy-component.tsx';
import { Scene, type SceneProps } from '../Scene.tsx';

/** The scene of a cluster that is placed in regions. */
export const MultiRegionScene = lazyComponent(async () => {
  const { lazyRegionModule } = await import('./region-code.ts');
  return (props: SceneProps) => <Scene {...props} regionCode={lazyRegionModule} />;
});
