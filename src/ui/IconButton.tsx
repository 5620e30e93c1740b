import styles from './Button.module.css';
import { Button, type ButtonProps } from './Button.tsx';

interface IconButtonProps extends ButtonProps {
  /** The accessible name and default tooltip. */
  readonly label: string;
}

/** A button that shows only an icon. */
export const IconButton = ({ label, tip = label, className = '', ...rest }: IconButtonProps) => (
  <Button aria-label={label} tip={tip} className={`${styles['icon']} ${className}`} {...rest} />
);
