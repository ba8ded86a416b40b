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

/** The JSON Schema of an experiment file, for editors; it knows the short forms that files may use. */
export function experimentJsonSchema(): object {
  const schema = z.toJSONSchema(experimentSchema, {
    io: 'input',
    override: ({ zodSchema, jsonSchema, path }) => {
      if (zodSchema === distributionSchema) allowShortForm(jsonSchema);
      else if (zodSchema === placesSchema) allowShortPlaces(jsonSchema);
      else if (jsonSchema.type !== undefined && mayBeText(String(path.at(-1)))) allowText(jsonSchema);
      // Fields that are left out of a cluster have their defaults.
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

/** `15ms`, `5%`, `150-300` */
function allowText(jsonSchema: z.core.JSONSchema.BaseSchema): void {
  const asValue = { ...jsonSchema };
  for (const key of Object.keys(jsonSchema)) Reflect.deleteProperty(jsonSchema, key);
  jsonSchema.anyOf = [asValue, { type: 'string' }];
}

/** `us-east+us-east+london`; `roundTrips: 1`, or none where they are known. */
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
