import { z } from 'zod';
import { distributionSchema, DISTRIBUTION_HELP } from '../../../shared/delays/distribution';
import { experimentSchema } from '../../../shared/experiment/experiment';
import { placesSchema } from '../../../shared/delays/places';
import { clusterSettingsSchema } from '../../../shared/cluster/settings';
import { mayBeText } from '../../../shared/files/fieldForms';
import { command, nothing } from '../../../terminal/commandLine/command';
import { print } from '../../../terminal/io/output';

export const schema = command({
  takes: nothing,
  flags: {},
  examples: ['schema > experiment.schema.json'],
  run() {
    print(JSON.stringify(experimentJsonSchema(), null, 2));
    return 0;
  },
});

/** Returns the JSON Schema of experiment files, for editors, including the short forms that files may use. */
export function experimentJsonSchema(): object {
  const schema = z.toJSONSchema(experimentSchema, {
    io: 'input',
    override: ({ zodSchema, jsonSchema, path }) => {
      if (zodSchema === distributionSchema) allowShortForm(jsonSchema);
      else if (zodSchema === placesSchema) allowShortPlaces(jsonSchema);
      else if (jsonSchema.type !== undefined && mayBeText(String(path.at(-1)))) allowText(jsonSchema);
      // Every cluster setting has a default, so none is required.
      if (zodSchema === clusterSettingsSchema) {
        delete jsonSchema.required;
        jsonSchema.properties = {
          electionTimeout: { type: 'string', description: 'Both bounds as one range, such as 150-300' },
          ...jsonSchema.properties,
        };
      }
    },
  });
  return { ...schema, title: 'Raft Lab experiment' };
}

/** Extends a schema in place to also accept a string, such as `15ms`, `5%` or `150-300`. */
function allowText(jsonSchema: z.core.JSONSchema.BaseSchema): void {
  const asValue = { ...jsonSchema };
  for (const key of Object.keys(jsonSchema)) Reflect.deleteProperty(jsonSchema, key);
  jsonSchema.anyOf = [asValue, { type: 'string' }];
}

/** Extends the `places` schema to accept a string (`us-east+us-east+london`) and a scalar or omitted `roundTrips`. */
function allowShortPlaces(jsonSchema: z.core.JSONSchema.BaseSchema): void {
  const { roundTrips = {}, ...others } = jsonSchema.properties ?? {};
  const table = typeof roundTrips === 'object' ? roundTrips : {};
  jsonSchema.properties = {
    ...others,
    roundTrips: { anyOf: [{ type: 'number' }, { type: 'string' }, table] },
  };
  jsonSchema.required = ['sites'];
  allowText(jsonSchema);
}

function allowShortForm(jsonSchema: z.core.JSONSchema.BaseSchema): void {
  const { oneOf = [] } = jsonSchema;
  delete jsonSchema.oneOf;
  jsonSchema.description = DISTRIBUTION_HELP;
  jsonSchema.anyOf = [{ type: 'number', minimum: 0, maximum: 60_000 }, { type: 'string' }, ...oneOf];
}
