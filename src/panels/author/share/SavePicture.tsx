import { MenuButton } from '../../../ui/MenuButton.tsx';
import type { useAction } from '../../common/use-async.ts';
import type { SharedPicture } from './shared-picture.ts';

/** A menu that saves a picture in either format. Its action reports the result. */
export const SavePicture = ({
  name,
  run,
  save,
}: SharedPicture & Pick<ReturnType<typeof useAction>, 'run'>) => (
  <MenuButton
    large
    groups={() => [
      (['svg', 'png'] as const).map((format) => ({
        label: `${name} as ${format.toUpperCase()}`,
        onSelect: () =>
          run(
            () => save(format),
            (fileName) => `Saved ${fileName}.`,
          ),
      })),
    ]}
  >
    Save picture
  </MenuButton>
);
