// Names that the components and their programs must agree on.

export const controlService = "database-control";
export const controlPort = 15_999;

/** Caller name of the migrations. No service can have it. */
export const migrationsCaller = "_migrations";

/** A tablet writes this tag into the topology when it starts. */
export const revisionTag = "omega_revision";
