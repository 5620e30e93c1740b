import type { ComponentProps } from 'react';
import type { Shortcut } from '../text/shortcut.ts';
import { formatAriaShortcut, formatShortcut } from '../text/shortcut.ts';
import styles from './Button.module.css';

/** A control's tooltip and keyboard shortcut, drawn by `TooltipLayer`. The shortcut is usually a command. */
export interface Tip {
  readonly tip?: string | undefined;
  readonly shortcut?: Shortcut | undefined;
}

/** Returns the attributes that give any element a tooltip, and give screen readers the same text. */
export const tipAttributes = ({ tip, shortcut }: Tip) => ({
  ...(tip === undefined ? {} : { 'data-tip': tip, 'aria-description': tip }),
  ...(shortcut === undefined
    ? {}
    : {
        'data-tip-key': formatShortcut(shortcut),
        'aria-keyshortcuts': formatAriaShortcut(shortcut),
      }),
});

export type ButtonVariant = 'plain' | 'accent' | 'strong' | 'bare' | 'link';

export interface ButtonProps extends ComponentProps<'button'>, Tip {
  readonly variant?: ButtonVariant;
  readonly large?: boolean;
}

const variantClass: Readonly<Record<ButtonVariant, string>> = {
  plain: '',
  accent: styles['accent'] ?? '',
  strong: styles['strong'] ?? '',
  bare: styles['bare'] ?? '',
  link: styles['link'] ?? '',
};

/** A text button. */
export const Button = ({
  variant = 'plain',
  large = false,
  tip,
  shortcut,
  className = '',
  ...rest
}: ButtonProps) => (
  <button
    type="button"
    className={`${styles['button']} ${variantClass[variant]} ${large ? styles['large'] : ''} ${className}`}
    {...tipAttributes({ tip, shortcut })}
    {...rest}
  />
);
