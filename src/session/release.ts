declare const QUORATE_VERSION: string;

/** Returns the version of the running page, such as `1.6.0`. The build supplies it. */
export const currentAppVersion = (): string => QUORATE_VERSION;
