import { useEffect } from 'react';
import { Prose } from '../../common/Prose.tsx';
import '../../../ui/forced-colours.css';
import { TooltipLayer } from '../../../ui/TooltipLayer.tsx';
import { keepFocus } from './keep-focus.ts';
import { Narrator } from './Narrator.tsx';
import { leaveSpentControls } from './spent-controls.ts';

/** What every page gets once it has loaded: speech, a focus that is never lost, and tooltips. */
export const Assistance = () => {
  useEffect(keepFocus, []);
  useEffect(leaveSpentControls, []);
  return (
    <>
      <Narrator />
      <TooltipLayer renderText={(text) => <Prose text={text} />} />
    </>
  );
};
