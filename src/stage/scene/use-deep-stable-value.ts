import { useMemo } from 'react';

/** Returns plain data with the same identity for as long as its content is the same. */
export const useDeepStableValue = <Data>(data: Data): Data => {
  const serialised = JSON.stringify(data);
  return useMemo(() => JSON.parse(serialised) as Data, [serialised]);
};
