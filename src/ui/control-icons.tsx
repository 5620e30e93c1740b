import { Icon, solid } from './icons.tsx';

export const ToStartIcon = () => (
  <Icon>
    <path {...solid} d="M2.5 3h2v10h-2zM13.5 3v10L5.5 8z" />
  </Icon>
);

export const StepBackIcon = () => (
  <Icon>
    <path {...solid} d="M11.5 3v10L3.5 8z" />
  </Icon>
);

export const StepForwardIcon = () => (
  <Icon>
    <path {...solid} d="M4.5 3v10l8-5z" />
  </Icon>
);

export const PreviousMomentIcon = () => (
  <Icon>
    <path {...solid} d="M8 3v10L1.5 8zM14.5 3v10L8 8z" />
  </Icon>
);

export const NextMomentIcon = () => (
  <Icon>
    <path {...solid} d="M8 3v10l6.5-5zM1.5 3v10L8 8z" />
  </Icon>
);

export const DiceIcon = () => (
  <Icon>
    <rect x="2" y="2" width="12" height="12" rx="3" />
    <path strokeWidth="2.4" d="M5.4 5.4h0M8 8h0M10.6 10.6h0M10.6 5.4h0M5.4 10.6h0" />
  </Icon>
);

export const PlusIcon = () => (
  <Icon>
    <path d="M8 3v10M3 8h10" />
  </Icon>
);

export const MinusIcon = () => (
  <Icon>
    <path d="M3 8h10" />
  </Icon>
);

/** Zoom to fit. */
export const FitIcon = () => (
  <Icon>
    <path d="M2.5 6V2.5H6M10 2.5h3.5V6M13.5 10v3.5H10M6 13.5H2.5V10" />
  </Icon>
);
