import { inSeries } from '../basics/format';
import type { Guideline } from './guideline';
import type { KeysInText } from './keysInText';

export interface EtcdTiming {
  readonly heartbeatIntervalMs: number;
  readonly electionTimeoutMs: number;
}

const OPTIONS = ['heartbeat-interval', 'election-timeout', 'pre-vote'] as const;
type Option = (typeof OPTIONS)[number];
export type Options = readonly (readonly [name: Option, value: number | boolean])[];

/** A way to run etcd: a distribution, or one of etcd's configuration syntaxes. Omitted fields follow plain etcd. */
export interface Deployment {
  /** The distribution's name. Undefined for plain etcd. */
  readonly name?: string;
  /** Pattern that identifies this deployment's configuration text, including the output of `write`. */
  readonly sign: RegExp;
  readonly defaults?: EtcdTiming;
  readonly place: string;
  readonly rollout?: string;
  readonly optionNames?: Readonly<Partial<Record<Option, string>>>;
  /** True if the deployment has no option to change PreVote. */
  readonly keepsPreVote?: boolean;
  /** The only timings that the deployment accepts, by profile name, shortest first. */
  readonly profiles?: Readonly<Record<string, EtcdTiming>>;
  readonly note?: string;
  /** The distribution's own guidelines, in addition to etcd's. */
  readonly guidelines?: readonly Guideline[];
  /** Matches a configuration in which the deployment uses an external datastore instead of its own etcd. */
  readonly withoutEtcd?: RegExp;
  write(options: Options, profile: string | undefined): string;
}

export const ETCD_DEFAULTS: EtcdTiming = { heartbeatIntervalMs: 100, electionTimeoutMs: 1000 };
/** Default etcd timing of k3s and RKE2 (k3s-io/k3s pkg/etcd/etcd.go) and RKE (rancher/rke cluster/defaults.go). */
const RANCHER_DEFAULTS: EtcdTiming = { heartbeatIntervalMs: 500, electionTimeoutMs: 5000 };

type Line = (name: Option, value: number | boolean) => string;

/** Returns a function that formats one entry per option, nested in YAML under `path`. */
function lines(line: Line, ...path: string[]): (options: Options) => string {
  const indented = (text: string, depth: number): string => text.replaceAll(/^/gm, '  '.repeat(depth));
  return (options) =>
    [
      ...path.map((key, depth) => indented(`${key}:`, depth)),
      ...options.map(([name, value]) => indented(line(name, value), path.length)),
    ].join('\n');
}

const variable = (name: Option): string => `ETCD_${name.replaceAll('-', '_').toUpperCase()}`;
const quoted: Line = (name, value) => `${name}: "${value}"`;
const containerVariable: Line = (name, value) => `- name: ${variable(name)}\n  value: "${value}"`;
const ansibleVariables = lines((name, value) => `${variable(name).toLowerCase()}: "${value}"`);
const environment = lines((name, value) => `${variable(name)}=${value}`);

function rancher(name: string, service: string, sign: RegExp): Deployment {
  const file = `/etc/rancher/${name.toLowerCase()}/config.yaml`;
  const etcdArg = lines((option, value) => `- ${option}=${value}`, 'etcd-arg');
  return {
    name,
    sign,
    defaults: RANCHER_DEFAULTS,
    place: `${file} on every server, merged with any existing etcd-arg list`,
    rollout: `Restart one server at a time (systemctl restart ${service}), and wait until it is ready.`,
    note: '--etcd-arg on the command line replaces the whole list in the file. If you use that flag, pass these values with it.',
    write: (options) => `# ${file}\n${etcdArg(options)}`,
  };
}

export const RKE2 = rancher(
  'RKE2',
  'rke2-server',
  /rancher\/rke2|\brke2(?:[ -]server|\[)|\bRKE2_|\+rke2|^server: \S+:9345|- rke2-[a-z]|^cni:\s+(?:- )?["']?(?:canal|calico|cilium|multus)|^# ?(?:RKE2|rke2)\b/m,
);
export const K3S: Deployment = {
  ...rancher(
    'k3s',
    'k3s',
    /rancher\/k3s|\bk3s(?:[\s\\]+server|\[|\.io)|K3S_|\+k3s|\b(?:etcd-(?:arg|expose-metrics|snapshot-(?:schedule-cron|retention))|cluster-init|write-kubeconfig-mode|tls-san)(?![\w-])|^server: \S+:6443|^(?:flannel-backend|kube[a-z-]+-arg|node-(?:label|taint)|agent-token):/m,
  ),
  guidelines: [
    {
      about: 'network',
      says: 'The k3s documentation asks that servers with embedded etcd be in one location',
      // The documentation gives no figure. A round trip this long is taken to mean several locations.
      allows: ({ roundTripMs }) => roundTripMs < 10,
    },
  ],
};

const PD_NAMES = {
  'heartbeat-interval': 'tick-interval',
  'election-timeout': 'election-interval',
  'pre-vote': 'enable-prevote',
};
const pdValue = (value: number | boolean): string =>
  typeof value === 'number' ? `"${value}ms"` : String(value);
/** Deployment fields for the etcd embedded in TiKV's Placement Driver (tikv/pd server/config/config.go). */
const PD = {
  name: 'PD',
  defaults: { heartbeatIntervalMs: 500, electionTimeoutMs: 3000 },
  optionNames: PD_NAMES,
  rollout: 'Restart one PD server at a time, the leader last (tiup cluster reload NAME -R pd).',
  note: 'The figures are for the etcd embedded in PD. The PD leader also holds a lease (the lease setting), which is not modelled.',
};

const KUBEADM = {
  name: 'kubeadm',
  withoutEtcd: /\betcd:\s+external:/,
  place: 'the ClusterConfiguration and the kubeadm-config ConfigMap, merged with any existing extraArgs',
  rollout:
    'On one control plane node at a time, run kubeadm init phase etcd local --config FILE, and wait until etcd is healthy.',
};

/** Distributions that bundle etcd, in detection order: the first whose `sign` matches is used. */
const DISTRIBUTIONS: readonly Deployment[] = [
  RKE2,
  K3S,
  {
    name: 'OpenShift',
    sign: /operator\.openshift\.io|openshift-etcd|control ?plane ?hardware ?speed/i,
    // Source: openshift/cluster-etcd-operator pkg/hwspeedhelpers/hwhelper.go, pkg/etcdenvvar/etcd_env.go
    profiles: { Standard: ETCD_DEFAULTS, Slower: { heartbeatIntervalMs: 500, electionTimeoutMs: 2500 } },
    keepsPreVote: true,
    // Source: docs.redhat.com, OpenShift Container Platform, "Cluster latency requirements for etcd"
    guidelines: [
      {
        about: 'network',
        says: 'Red Hat asks for round trips under 50 ms between OpenShift’s etcd members',
        allows: ({ roundTripMs }) => roundTripMs < 50,
      },
    ],
    place: 'a shell with oc',
    rollout: 'The etcd operator restarts one member at a time.',
    note: 'OpenShift offers two profiles: Standard (100/1000 ms) and Slower (500/2500 ms). If none is set, it uses Slower on Azure and IBM Cloud VPC, and Standard elsewhere.',
    write: (options, profile) =>
      profile === undefined
        ? environment(options)
        : `oc patch etcd/cluster --type=merge -p '{"spec": {"controlPlaneHardwareSpeed": "${profile}"}}'`,
  },
  {
    ...PD,
    sign: /^(?:pd_servers|server_configs):/m,
    place: 'the TiUP topology (tiup cluster edit-config)',
    write: lines((name, value) => `${PD_NAMES[name]}: ${pdValue(value)}`, 'server_configs', 'pd'),
  },
  {
    ...PD,
    sign: /(?<![\w-])(?:(?:tick|election|tso-save)-interval|ElectionInterval|enable-prevote|pd-server|pd\.toml|pingcap\/pd|(?:advertise-)?(?:peer|client)-urls = |initial-cluster = "pd)/,
    place: 'pd.toml, above the first table',
    write: lines((name, value) => `${PD_NAMES[name]} = ${pdValue(value)}`),
  },
  {
    name: 'k0s',
    sign: /k0sproject\.io|storage:\s+(?:type: etcd\s+)?etcd:/,
    withoutEtcd: /\btype: ["']?kine\b|\bexternalCluster:\s+(?:endpoints|etcdPrefix|caFile):/,
    place: 'k0s.yaml on every controller',
    rollout: 'Restart one controller at a time, and wait until it is ready.',
    write: lines(quoted, 'spec', 'storage', 'etcd', 'extraArgs'),
  },
  {
    name: 'Talos',
    sign: /siderolabs|talosctl|\/cluster\/etcd\/extraArgs|^cluster:.*\n(?:(?:[ #].*)?\n)*? +etcd:/m,
    place: 'a machine configuration patch for every control plane node',
    rollout: 'Patch and reboot one control plane node at a time, and wait until etcd is healthy.',
    write: lines(quoted, 'cluster', 'etcd', 'extraArgs'),
  },
  {
    name: 'RKE',
    sign: /rancher_kubernetes_engine_config|\brole: *\[.{0,200}controlplane|- controlplane$|^ +etcd:.*\n(?: .*\n){0,20}? +(?:extra_args|backup_config|snapshot):/m,
    defaults: RANCHER_DEFAULTS,
    place: 'cluster.yml',
    rollout: 'Run rke up.',
    write: lines(quoted, 'services', 'etcd', 'extra_args'),
  },
  {
    ...KUBEADM,
    sign: /kubeadm\.k8s\.io\/v1beta4|- name: ["']?(?:election-timeout|heartbeat-interval)/,
    write: lines((name, value) => `- name: ${name}\n  value: "${value}"`, 'etcd', 'local', 'extraArgs'),
  },
  {
    ...KUBEADM,
    sign: /kubeadm\.k8s\.io\/|etcd:\s+local:/,
    write: lines(quoted, 'etcd', 'local', 'extraArgs'),
  },
  {
    name: 'kOps',
    sign: /\betcdClusters:|^manager:\s+env:/m,
    place: 'each entry of etcdClusters in the cluster spec',
    rollout: 'Run kops update cluster, then a rolling update of the control plane.',
    write: lines(containerVariable, 'manager', 'env'),
  },
  {
    name: 'Kubespray',
    sign: /^etcd_(?:deployment_type|kubeadm_enabled|events_cluster_\w+):|^# ?Kubespray$/im,
    defaults: { heartbeatIntervalMs: 250, electionTimeoutMs: 5000 },
    keepsPreVote: true,
    place: 'the group_vars of the inventory',
    write: (options) => `# Kubespray\n${ansibleVariables(options)}`,
  },
];

export const FLAGS: Deployment = {
  sign: /--?(?:election-timeout|heartbeat-interval)/,
  place: 'the command line',
  write: (options) => options.map(([name, value]) => `--${name}=${value}`).join(' '),
};

const GO_FIELDS = { 'heartbeat-interval': 'TickMs', 'election-timeout': 'ElectionMs', 'pre-vote': 'PreVote' };

const AS_FLAGS: readonly Deployment[] = [
  {
    sign: /^[ \t]*- ["']?--[a-z]/m,
    place: 'the command of the etcd container',
    write: lines((name, value) => `- --${name}=${value}`),
  },
  FLAGS,
];

const AS_VARIABLES: readonly Deployment[] = [
  {
    sign: /name: ["']?ETCD_/,
    place: 'the env list of the etcd container (extraEnvVars in Helm values)',
    write: lines(containerVariable),
  },
  {
    sign: /^[ \t]*Environment=["']?ETCD_/m,
    place: 'the [Service] section of the systemd unit',
    write: lines((name, value) => `Environment=${variable(name)}=${value}`),
  },
  {
    sign: /- ["']?ETCD_\w+=/,
    place: 'the environment of the etcd service',
    write: lines((name, value) => `- ${variable(name)}=${value}`),
  },
  {
    sign: /\bETCD_\w+: /,
    place: 'the environment of the etcd service',
    write: lines((name, value) => `${variable(name)}: "${value}"`),
  },
  {
    sign: /\bexport ETCD_/,
    place: 'the script that starts etcd',
    write: lines((name, value) => `export ${variable(name)}=${value}`),
  },
  { sign: /\bETCD_[A-Z]/, place: 'the environment of etcd', write: environment },
];

/**
 * Configuration syntaxes of plain etcd. Output keeps the user's syntax, because etcd rejects an option set as both a
 * flag and a variable, and ignores both if it has a configuration file.
 */
const SYNTAXES: readonly Deployment[] = [
  ...AS_FLAGS,
  ...AS_VARIABLES,
  {
    sign: /\betcd_(?:election_timeout|heartbeat_interval):/,
    keepsPreVote: true,
    place: 'the Ansible variables',
    write: ansibleVariables,
  },
  {
    sign: /\b(?:electionTimeout|heartbeatInterval):/,
    keepsPreVote: true,
    place: 'the Helm values',
    write: lines(
      (name, value) => `${name === 'election-timeout' ? 'electionTimeout' : 'heartbeatInterval'}: ${value}`,
    ),
  },
  {
    sign: /\b(?:TickMs|ElectionMs)\b/,
    place: 'embed.Config in Go',
    write: lines((name, value) => `cfg.${GO_FIELDS[name]} = ${value}`),
  },
  {
    sign: /^[ \t]*(?:election-timeout|heartbeat-interval|pre-vote|data-dir|initial-cluster|listen-\w+-urls):/m,
    place: 'the etcd configuration file',
    write: lines((name, value) => `${name}: ${value}`),
  },
];

const TIMING = /election[-_]?timeout|heartbeat[-_]?interval/i;

/** Detects the deployment that a text configures. Records a problem in `given` if it runs no etcd of its own. */
export function deploymentIn(given: KeysInText): Deployment {
  const deployment = matchingDeployment(given);
  if (deployment.withoutEtcd?.test(given.active) === true) {
    given.problem ??= `This ${deployment.name ?? 'cluster'} configuration uses an external datastore. If that datastore is etcd, provide its own configuration.`;
  }
  return deployment;
}

const among = (all: readonly Deployment[], text: string) => all.find(({ sign }) => sign.test(text));

const linesWith = (pattern: RegExp, text: string): string =>
  text
    .split('\n')
    .filter((line) => pattern.test(line))
    .join('\n');

function matchingDeployment({ text, active, isLog }: KeysInText): Deployment {
  const distribution = among(DISTRIBUTIONS, text);
  if (distribution !== undefined) return distribution;
  const syntax =
    among(SYNTAXES, linesWith(TIMING, active)) ?? (isLog ? undefined : among(SYNTAXES, active)) ?? FLAGS;
  return [...AS_FLAGS, ...AS_VARIABLES].includes(syntax) ? withOwnForms(syntax, active) : syntax;
}

/** Returns a syntax that writes each option as the flag or the variable that sets it in `text`, and others as `usual`. */
function withOwnForms(usual: Deployment, text: string): Deployment {
  const formOf = (name: Option): Deployment => {
    const flags = linesWith(new RegExp(String.raw`(?<![\w-])--?${name}\b`), text);
    if (flags !== '') return among(AS_FLAGS, flags) ?? FLAGS;
    return (
      among(AS_VARIABLES, linesWith(new RegExp(String.raw`(?<![\w$]|\$\{)${variable(name)}\b`), text)) ??
      usual
    );
  };
  const byName = new Map(OPTIONS.map((name) => [name, formOf(name)]));
  const forms = [...new Set(byName.values())];
  if (forms.length === 1) return forms[0] ?? usual;
  return {
    ...usual,
    place: inSeries([...new Set(forms.map(({ place }) => place))]),
    write: (options, profile) =>
      forms
        .map((form) =>
          form.write(
            options.filter(([name]) => byName.get(name) === form),
            profile,
          ),
        )
        .filter((part) => part !== '')
        .join('\n'),
  };
}
