import { Icon } from '../../../ui/icons.tsx';

const CROWN = 'M3.2 11 2 4.5 5.5 7 8 2.5 10.5 7 14 4.5 12.8 11zM3.5 13.8h9';

/** The icon for an election in the What happened table. */
export const CrownIcon = () => (
  <Icon>
    <path d={CROWN} />
  </Icon>
);

/** The icon for a failed election: a crown that is struck through. */
export const NoCrownIcon = () => (
  <Icon>
    <path d={`${CROWN}M1.5 1.5l13 13`} />
  </Icon>
);

/** The icon of the "Step through" button. */
export const StepThroughIcon = () => (
  <Icon>
    <path d="M3.5 3.5v9L10 8zM12.8 3.5v9" />
  </Icon>
);
