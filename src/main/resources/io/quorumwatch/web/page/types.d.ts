// The parts of the HTTP API that the UI reads; see openapi.yaml. Used only by the type check.

export type Tone = 'good' | 'warning' | 'bad' | 'unknown' | 'info';

export interface MaintenanceWindow {
  id: string;
  source: 'api' | 'config' | 'reservation';
  state: 'active' | 'scheduled';
  clusters: string[];
  members: string[];
  from: string | null;
  until: string;
  outage: boolean;
  suspended_in?: string[];
  reason: string | null;
  author: string | null;
}

export interface Reservation {
  cluster: string;
  member: string;
  host?: string;
  holder: string;
  until: string;
  message: string;
}

export interface Advice {
  cluster: string;
  member: string;
  safe: boolean;
  reason: string;
  message: string;
  warnings: string[];
  blocking: string[];
  leads: boolean;
}

export interface WaitingMessage {
  receiver: string | null;
  condition: string | null;
  subject: string | null;
  status: string;
  until: string | null;
  reason: string;
  explanation?: string;
}

/** Only the agent that notifies for a cluster knows what waits. */
export interface Deliveries {
  waiting?: WaitingMessage[];
  notifier?: string;
}

export interface Urgency {
  severity: string;
  pages: boolean;
  recovering?: boolean;
  silenced?: boolean;
  folded_into?: string;
  explained_by?: string;
}

export interface ClusterBase extends Deliveries {
  name: string;
  profile: string;
  status: string;
  critical: boolean;
  down: boolean;
  looked: boolean;
  stale: boolean;
  starting: boolean;
  leaders: string[];
  labels?: Record<string, string>;
  votes: number;
  quorum_lost: boolean;
  service_needs?: 'majority' | 'every-member' | 'primary' | 'any-member';
  failure_tolerance: number | null;
  agents: string[];
  maintenance: MaintenanceWindow[];
  incident: (Urgency & { id: string; opened_at: string; down_since?: string; title: string; cause: string; acknowledgement?: Acknowledgement }) | null;
}

export interface ClusterSummary extends ClusterBase {
  members: { up: number; total: number };
  findings: { firing: number };
  reservations: Reservation[];
}

export interface Cluster extends ClusterBase {
  terms: Record<string, string>;
  members: Member[];
  links: Record<string, Record<string, boolean> | undefined>;
  lag: Record<string, { entries: number | null } | undefined>;
  findings: Verdict[];
  /** These four are absent if an older agent of the fleet watches the cluster. */
  advice?: Record<string, Advice | undefined>;
  answers?: Answer[];
  passing_conditions?: string[];
  passing_client_checks?: { member: string; kind: string; seconds: number }[];
}

export interface Answer {
  key: string;
  question: string;
  state: string;
  figure: string;
  reasons: string[];
  conditions: string[];
}

export interface Member {
  name: string;
  role: string;
  state: string;
  up: boolean;
  in_group: boolean;
  address: string | null;
  failure: string | null;
  error: string | null;
  last_seen_at: string | null;
  /** Absent if an older agent of the fleet watches the cluster. */
  serving?: { state: 'serving' | 'not-serving' | 'unknown'; reason?: string | null; since?: string | null };
  signals: Record<string, number | undefined>;
}

export interface Finding {
  condition: string;
  subject: string | null;
  severity: string;
  since: string;
  summary?: string;
}

export interface Verdict extends Finding {
  state: 'firing' | 'pending' | 'unknown';
  reason: string;
  evidence: { fragment_members?: string[][] };
}

export interface Cause {
  cause: string;
  summary?: string;
  subjects: string[];
  likelihood: string;
  proven?: boolean;
  recovered: boolean;
  for: string[];
  against: string[];
  unknown: string[];
  next: string;
}

export interface Incident extends Deliveries, Urgency {
  id: string;
  watched: string;
  /** Absent once it is resolved. */
  extent?: string;
  message: { title: string; facts: string[]; step: string };
  step?: { cause?: string };
  opened_at: string;
  resolved_at: string | null;
  resolution?: 'recovered' | 'removed' | null;
  causes: Cause[];
  acknowledgement?: Acknowledgement;
  events?: IncidentEvent[];
  /** Absent in the list of incidents. */
  timeline?: TimelineEvent[];
}

export interface Acknowledgement {
  at: string;
  author: string;
  note: string;
  until?: string;
}

export interface Login {
  user: string | null;
  may_acknowledge: boolean;
}

export interface Downtime {
  ongoing?: boolean;
  down_seconds?: number;
  lower_bound?: boolean;
  unseen_seconds?: number;
  planned_seconds?: number;
}

export interface IncidentEvent {
  at: string;
  kind: string;
  subject?: string;
  detail?: string;
  reason?: string;
  explanation?: string;
  status?: string;
  pages?: boolean;
  recorded_once?: boolean;
}

export interface TimelineEvent extends IncidentEvent, Downtime {}

export interface Outage extends Downtime {
  from: string;
  incident?: string;
}

export interface Period {
  from: string;
  until: string;
  state: 'serving' | 'down' | 'planned' | 'unseen';
}

export interface ServiceRecord {
  until: string;
  outages: Outage[];
  periods: Period[];
  availability: Availability;
}

export interface Strip {
  name: string;
  intervals: string;
  days: string;
  ready_seconds: number;
  affected_seconds: number;
  not_ready_seconds: number;
  availability: Availability;
}

export type Availability = Record<'24h' | '30d', Uptime>;

export interface Uptime {
  serving_seconds: number;
  down_seconds: number;
  planned_down_seconds: number;
  unseen_seconds: number;
}

export interface StatusHistory {
  from: string;
  step_seconds: number;
  days_from: string;
  clusters: Strip[];
}

export interface Chart {
  key: string;
  title: string;
  unit: string;
  omitted: number;
  series: { name: string; values: (number | null)[] }[];
}

export interface Charts {
  from: string;
  step_seconds: number;
  charts: Chart[];
}

export interface BlindSpot {
  watched: string;
  member: string | null;
  reason: string;
  remedy: string;
}

export interface HostMember {
  cluster: string;
  member: string;
  leads: boolean;
  serving: boolean;
  store: string | null;
}

export interface Host {
  host: string;
  names: string[];
  members: HostMember[];
  reservation: { holder: string; until: string; state: 'held' | 'released' } | null;
  lost: { since: string; clusters: string[] } | null;
}

export interface HostList {
  hosts: Host[];
  members_without_host: HostMember[];
  unknown_clusters: string[];
}

export interface HostAdvice {
  safe: boolean;
  message: string;
  unplaced: { cluster: string }[];
  reservation?: Host['reservation'];
  generated_at: string;
}

export interface Fleet {
  enabled: boolean;
  replicas: number;
  agents: { id: string; self: boolean; state: string; version: string; last_seen_at: string; clusters: number; config_differs: boolean; config_differences: string[] }[];
  assignments: { cluster: string; agents: string[] }[];
  disagreements: { cluster: string; statuses: Record<string, string> }[];
  cut_off: { agent: string; cluster: string }[];
  problems: string[];
}

export interface Fault {
  fault: string;
  label: string;
  expectation: string;
  active: { members: string[] }[];
}

export interface AgentHealth {
  details: { agent?: string; version?: string; reason?: string };
  components: Record<string, { status: string; reason?: string; details?: { error?: string; lost?: string[] } }>;
}

/** The data that every page needs. */
export interface Common {
  overview: { status: string; starting: boolean; generated_at: string; clusters: ClusterSummary[] };
  agent: AgentHealth;
  maintenance: { windows: MaintenanceWindow[]; reservations: Reservation[]; writable: boolean; problems: string[] };
  fleet: Fleet;
  lostHosts: Host[];
  faults: Fault[] | null;
}

/** A page with its data loaded. `now` is the agent's time of that data, in milliseconds. */
export interface Page {
  title: string;
  render(now: number): unknown;
}
