/**
 * Compiles a module and all that it imports, except packages, into one script, unless that is up to date. Loading hundreds of modules
 * one by one takes longer than most commands.
 */
export function compile(file: string, script: string): Promise<void>;
