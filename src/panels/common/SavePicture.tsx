import { MenuButton } from '../../ui/MenuButton.tsx';
import { type SavablePicture, shownPictures } from './shown-pictures.ts';
import type { Action } from './use-async.ts';

/** A menu that saves a page's pictures, and those of its open views, in either format. Its action reports the result. */
export const SavePicture = ({
  pictures,
  run,
}: { readonly pictures: readonly SavablePicture[] } & Pick<Action, 'run'>) => (
  <MenuButton
    large
    groups={() =>
      [...pictures, ...shownPictures.getState()].map(({ name, save }) =>
        (['svg', 'png'] as const).map((format) => ({
          label: `${name} as ${format.toUpperCase()}`,
          onSelect: () =>
            run(
              (signal) => save(format, signal),
              (fileName) => `Saved ${fileName}.`,
            ),
        })),
      )
    }
  >
    Save picture
  </MenuButton>
);
