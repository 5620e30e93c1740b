import { Button, type ButtonProps } from '../../../ui/Button.tsx';

interface ToolbarButtonProps extends ButtonProps {
  readonly onClick: () => void;
}

/**
 * A toolbar's button. It acts once on a double click, whose second click would hit another server. When
 * disabled it can still be reached, because its tooltip says why.
 */
export const ToolbarButton = ({ onClick, disabled = false, ...button }: ToolbarButtonProps) => (
  <Button
    {...button}
    aria-disabled={disabled}
    onClick={({ detail }) => !disabled && detail < 2 && onClick()}
  />
);
