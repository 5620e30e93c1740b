import { Button, type ButtonProps } from '../../../ui/Button.tsx';

interface ToolbarButtonProps extends ButtonProps {
  readonly onClick: () => void;
}

/**
 * A toolbar button. It ignores the second click of a double click, which would act on another server. When disabled it
 * stays focusable, because its tooltip explains why it is disabled.
 */
export const ToolbarButton = ({ onClick, disabled = false, ...button }: ToolbarButtonProps) => (
  <Button
    {...button}
    aria-disabled={disabled}
    onClick={({ detail }) => !disabled && detail < 2 && onClick()}
  />
);
