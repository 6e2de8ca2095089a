-- Generated from the migrations by `make snapshot`. Do not edit.
CREATE EXTENSION IF NOT EXISTS pg_trgm;
CREATE FUNCTION actionplans_baseline_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN
                IF (NEW.id IS NOT DISTINCT FROM OLD.id) AND (NEW.version IS NOT DISTINCT FROM OLD.version) AND (NEW.weight IS NOT DISTINCT FROM OLD.weight) AND (NEW.in_force_on IS NOT DISTINCT FROM OLD.in_force_on OR EXISTS (
    SELECT 1 FROM filing_valuecorrection c
    WHERE c.model = 'actionplans.baseline' AND c.row_id = OLD.id AND c.field = 'in_force_on' AND c.former = to_char(OLD.in_force_on, 'YYYY-MM-DD') AND c.value = to_char(NEW.in_force_on, 'YYYY-MM-DD')
)) AND (NEW.decision_id IS NOT DISTINCT FROM OLD.decision_id) AND (NEW.plan_id IS NOT DISTINCT FROM OLD.plan_id) THEN RETURN NEW; END IF;
                RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation';
            END $$;
CREATE FUNCTION actionplans_baselineactivity_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN
                IF (NEW.id IS NOT DISTINCT FROM OLD.id) AND (NEW.title IS NOT DISTINCT FROM OLD.title) AND (NEW.title_en IS NOT DISTINCT FROM OLD.title_en) AND (NEW.weight IS NOT DISTINCT FROM OLD.weight) AND (NEW.start IS NOT DISTINCT FROM OLD.start OR EXISTS (
    SELECT 1 FROM filing_valuecorrection c
    WHERE c.model = 'actionplans.baselineactivity' AND c.row_id = OLD.id AND c.field = 'start' AND c.former = to_char(OLD.start, 'YYYY-MM-DD') AND c.value = to_char(NEW.start, 'YYYY-MM-DD')
)) AND (NEW.finish IS NOT DISTINCT FROM OLD.finish) AND (NEW.profile IS NOT DISTINCT FROM OLD.profile) AND (NEW.activity_id IS NOT DISTINCT FROM OLD.activity_id) AND (NEW.baseline_id IS NOT DISTINCT FROM OLD.baseline_id) AND (NEW.done_when IS NOT DISTINCT FROM OLD.done_when) AND (NEW.done_when_en IS NOT DISTINCT FROM OLD.done_when_en) AND (NEW.has_dates IS NOT DISTINCT FROM OLD.has_dates) THEN RETURN NEW; END IF;
                RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation';
            END $$;
CREATE FUNCTION actionplans_baselinetarget_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION actionplans_baselinewords_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION actionplans_formerreceipt_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION actionplans_indicatorreading_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION actionplans_monthlock_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION actionplans_payment_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION actionplans_paymentreversal_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION actionplans_progressentry_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION actionplans_supervisionvisit_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION actionplans_verification_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION actionplans_verification_seen() RETURNS trigger
    LANGUAGE plpgsql
    AS $$ BEGIN
UPDATE actionplans_progressentry SET is_seen = TRUE WHERE id = NEW.entry_id AND is_seen IS NOT TRUE;
UPDATE actionplans_indicatorreading SET is_seen = TRUE WHERE id = NEW.reading_id AND is_seen IS NOT TRUE;
RETURN NULL; END $$;
CREATE FUNCTION council_correction_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION council_decision_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN
                IF (NEW.id IS NOT DISTINCT FROM OLD.id) AND (NEW.number IS NOT DISTINCT FROM OLD.number) AND (NEW.text IS NOT DISTINCT FROM OLD.text OR EXISTS (
    SELECT 1 FROM filing_valuecorrection c
    WHERE c.model = 'council.decision' AND c.row_id = OLD.id AND c.field = 'text' AND c.former = OLD.text AND c.value = NEW.text
)) AND (NEW.text_en IS NOT DISTINCT FROM OLD.text_en OR EXISTS (
    SELECT 1 FROM filing_valuecorrection c
    WHERE c.model = 'council.decision' AND c.row_id = OLD.id AND c.field = 'text_en' AND c.former = OLD.text_en AND c.value = NEW.text_en
)) AND (NEW.state IS NOT DISTINCT FROM OLD.state) AND (NEW.votes_for IS NOT DISTINCT FROM OLD.votes_for) AND (NEW.votes_against IS NOT DISTINCT FROM OLD.votes_against) AND (NEW.votes_abstain IS NOT DISTINCT FROM OLD.votes_abstain) AND (NEW.by_consensus IS NOT DISTINCT FROM OLD.by_consensus) AND (NEW.snapshot IS NOT DISTINCT FROM OLD.snapshot) AND (NEW.adopted_on IS NOT DISTINCT FROM OLD.adopted_on OR EXISTS (
    SELECT 1 FROM filing_valuecorrection c
    WHERE c.model = 'council.decision' AND c.row_id = OLD.id AND c.field = 'adopted_on' AND c.former = to_char(OLD.adopted_on, 'YYYY-MM-DD') AND c.value = to_char(NEW.adopted_on, 'YYYY-MM-DD')
)) AND (NEW.recorded_at IS NOT DISTINCT FROM OLD.recorded_at) AND (NEW.is_sample IS NOT DISTINCT FROM OLD.is_sample) AND (NEW.agenda_item_id IS NOT DISTINCT FROM OLD.agenda_item_id) AND (NEW.recorded_by_id IS NOT DISTINCT FROM OLD.recorded_by_id) AND (NEW.supersedes_id IS NOT DISTINCT FROM OLD.supersedes_id) AND (NEW.source_id IS NOT DISTINCT FROM OLD.source_id) AND (NEW.confidential_until IS NOT DISTINCT FROM OLD.confidential_until) AND (NEW.taken_at IS NOT DISTINCT FROM OLD.taken_at) AND (NEW.chair_vote IS NOT DISTINCT FROM OLD.chair_vote) AND (NEW.reason IS NOT DISTINCT FROM OLD.reason) AND (NEW.drafted IS NOT DISTINCT FROM OLD.drafted) AND (NEW.by_majority IS NOT DISTINCT FROM OLD.by_majority) THEN RETURN NEW; END IF;
                RAISE EXCEPTION 'an adopted decision never changes' USING ERRCODE = 'check_violation';
            END $$;
CREATE FUNCTION council_minutes_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION council_revocation_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION council_takenbackminutes_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION dues_payment_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION dues_reversal_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION editions_closingversion_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION editions_editionfile_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION editions_takenbackedition_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION editions_yearedition_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'a frozen edition never changes' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION filing_seal_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION filing_statechange_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION filing_storedfile_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION filing_valuecorrection_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION handover_assessment_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION handover_assessmentevidence_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'evidence never changes, it can only be released' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION handover_handoverclosing_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN
                IF (NEW.id IS NOT DISTINCT FROM OLD.id) AND (NEW.state IS NOT DISTINCT FROM OLD.state) AND (NEW.exception IS NOT DISTINCT FROM OLD.exception) AND (NEW.snapshot IS NOT DISTINCT FROM OLD.snapshot) AND (NEW.closed_on IS NOT DISTINCT FROM OLD.closed_on OR EXISTS (
    SELECT 1 FROM filing_valuecorrection c
    WHERE c.model = 'handover.handoverclosing' AND c.row_id = OLD.id AND c.field = 'closed_on' AND c.former = to_char(OLD.closed_on, 'YYYY-MM-DD') AND c.value = to_char(NEW.closed_on, 'YYYY-MM-DD')
)) AND (NEW.proposed_at IS NOT DISTINCT FROM OLD.proposed_at) AND (NEW.decision_id IS NOT DISTINCT FROM OLD.decision_id) AND (NEW.proposed_by_id IS NOT DISTINCT FROM OLD.proposed_by_id) THEN RETURN NEW; END IF;
                RAISE EXCEPTION 'a closed hand-over never changes' USING ERRCODE = 'check_violation';
            END $$;
CREATE FUNCTION handover_roletransfer_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'rows of this table are append-only' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION ideas_ideascore_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'a score never changes once all are in' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION market_casefigures_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'published figures never change' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION members_firmreview_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'a review of a firm never changes' USING ERRCODE = 'check_violation'; END $$;
CREATE FUNCTION trainings_certificate_no_update() RETURNS trigger
    LANGUAGE plpgsql
    AS $$
            BEGIN RAISE EXCEPTION 'a certificate never changes' USING ERRCODE = 'check_violation'; END $$;
CREATE TABLE account_emailaddress (
    id integer NOT NULL,
    email character varying(254) NOT NULL,
    verified boolean NOT NULL,
    "primary" boolean NOT NULL,
    user_id bigint NOT NULL
);
ALTER TABLE account_emailaddress ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME account_emailaddress_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE account_emailconfirmation (
    id integer NOT NULL,
    created timestamp with time zone NOT NULL,
    sent timestamp with time zone,
    key character varying(64) NOT NULL,
    email_address_id integer NOT NULL
);
ALTER TABLE account_emailconfirmation ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME account_emailconfirmation_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE accounts_cacherow (
    cache_key character varying(255) NOT NULL,
    value text NOT NULL,
    expires timestamp with time zone NOT NULL
);
CREATE TABLE accounts_earlieraddress (
    id bigint NOT NULL,
    address character varying(254) NOT NULL,
    until timestamp with time zone NOT NULL,
    user_id bigint NOT NULL,
    is_replaced boolean DEFAULT true NOT NULL,
    was_verified boolean DEFAULT true NOT NULL
);
ALTER TABLE accounts_earlieraddress ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME accounts_earlieraddress_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE accounts_lastvisit (
    user_id bigint NOT NULL,
    day date NOT NULL,
    previous_day date
);
CREATE TABLE accounts_user (
    id bigint NOT NULL,
    password character varying(128) NOT NULL,
    last_login timestamp with time zone,
    is_superuser boolean NOT NULL,
    email character varying(254),
    mobile character varying(16),
    full_name character varying(120) NOT NULL,
    language character varying(2) NOT NULL,
    is_staff boolean NOT NULL,
    is_active boolean NOT NULL,
    is_sample boolean NOT NULL,
    joined_at timestamp with time zone NOT NULL,
    is_mobile_verified boolean NOT NULL,
    invited_at timestamp with time zone,
    sort_text character varying(300) DEFAULT ''::character varying NOT NULL,
    activated_at timestamp with time zone,
    closed_at timestamp with time zone,
    former_names jsonb DEFAULT '[]'::jsonb NOT NULL,
    invitation_version integer DEFAULT 0 NOT NULL,
    CONSTRAINT accounts_user_invitation_version_check CHECK ((invitation_version >= 0)),
    CONSTRAINT user_email_null_not_empty CHECK ((NOT (((email)::text = ''::text) AND (email IS NOT NULL)))),
    CONSTRAINT user_email_or_mobile CHECK (((email IS NOT NULL) OR (mobile IS NOT NULL))),
    CONSTRAINT user_mobile_null_not_empty CHECK ((NOT (((mobile)::text = ''::text) AND (mobile IS NOT NULL))))
);
CREATE TABLE accounts_user_groups (
    id bigint NOT NULL,
    user_id bigint NOT NULL,
    group_id integer NOT NULL
);
ALTER TABLE accounts_user_groups ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME accounts_user_groups_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE accounts_user ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME accounts_user_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE accounts_user_user_permissions (
    id bigint NOT NULL,
    user_id bigint NOT NULL,
    permission_id integer NOT NULL
);
ALTER TABLE accounts_user_user_permissions ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME accounts_user_user_permissions_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE accounts_waitingnote (
    id bigint NOT NULL,
    counts jsonb NOT NULL,
    checked_on date NOT NULL,
    told_on date,
    user_id bigint NOT NULL,
    is_off boolean DEFAULT false NOT NULL,
    told_counts jsonb
);
ALTER TABLE accounts_waitingnote ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME accounts_waitingnote_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_actionplan (
    id bigint NOT NULL,
    number smallint NOT NULL,
    title character varying(500) NOT NULL,
    title_en character varying(500) NOT NULL,
    objective text NOT NULL,
    objective_en text NOT NULL,
    from_source character varying(200) NOT NULL,
    pillar character varying(10) NOT NULL,
    contact character varying(200) NOT NULL,
    weight numeric(5,2) NOT NULL,
    state character varying(9) NOT NULL,
    stopped_on date,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    approved_by_id bigint,
    lead_id bigint,
    stopped_by_id bigint,
    year_id bigint NOT NULL,
    copied_from_id bigint,
    short_title character varying(60) DEFAULT ''::character varying NOT NULL,
    short_title_en character varying(60) DEFAULT ''::character varying NOT NULL,
    is_weight_blank boolean DEFAULT false NOT NULL,
    CONSTRAINT actionplan_approved_by_decision CHECK ((((approved_by_id IS NULL) AND ((state)::text = ANY ((ARRAY['draft'::character varying, 'proposed'::character varying])::text[]))) OR ((NOT ((state)::text = ANY ((ARRAY['draft'::character varying, 'proposed'::character varying])::text[]))) AND (approved_by_id IS NOT NULL)))),
    CONSTRAINT actionplan_stopped_by_decision CHECK (((((state)::text = 'stopped'::text) AND (stopped_by_id IS NOT NULL) AND (stopped_on IS NOT NULL)) OR ((NOT ((state)::text = 'stopped'::text)) AND (stopped_by_id IS NULL) AND (stopped_on IS NULL)))),
    CONSTRAINT actionplan_weight_within_0_100 CHECK (((weight >= (0)::numeric) AND (weight <= (100)::numeric))),
    CONSTRAINT actionplans_actionplan_number_check CHECK ((number >= 0)),
    CONSTRAINT actionplans_actionplan_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE actionplans_actionplan ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_actionplan_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_actionplan_partners (
    id bigint NOT NULL,
    actionplan_id bigint NOT NULL,
    institution_id bigint NOT NULL
);
ALTER TABLE actionplans_actionplan_partners ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_actionplan_partners_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_actionplan_sections (
    id bigint NOT NULL,
    actionplan_id bigint NOT NULL,
    section_id bigint NOT NULL
);
ALTER TABLE actionplans_actionplan_sections ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_actionplan_sections_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_activity (
    id bigint NOT NULL,
    number smallint NOT NULL,
    title character varying(500) NOT NULL,
    title_en character varying(500) NOT NULL,
    weight numeric(5,2) NOT NULL,
    start date NOT NULL,
    finish date NOT NULL,
    profile character varying(9) NOT NULL,
    done_when text NOT NULL,
    done_when_en text NOT NULL,
    row_version integer NOT NULL,
    plan_id bigint NOT NULL,
    continues_id bigint,
    after_year character varying(7) DEFAULT ''::character varying NOT NULL,
    slips jsonb,
    responsible character varying(500) DEFAULT ''::character varying NOT NULL,
    is_start_blank boolean DEFAULT false NOT NULL,
    is_weight_blank boolean DEFAULT false NOT NULL,
    has_dates boolean,
    CONSTRAINT actionplans_activity_number_check CHECK ((number >= 0)),
    CONSTRAINT actionplans_activity_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT activity_start_before_finish CHECK ((finish >= start)),
    CONSTRAINT activity_weight_within_0_100 CHECK (((weight >= (0)::numeric) AND (weight <= (100)::numeric)))
);
ALTER TABLE actionplans_activity ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_activity_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_baseline (
    id bigint NOT NULL,
    version smallint NOT NULL,
    weight numeric(5,2) NOT NULL,
    in_force_on date NOT NULL,
    decision_id bigint NOT NULL,
    plan_id bigint NOT NULL,
    CONSTRAINT actionplans_baseline_version_check CHECK ((version >= 0)),
    CONSTRAINT baseline_version_from_1 CHECK ((version >= 1)),
    CONSTRAINT baseline_weight_within_0_100 CHECK (((weight >= (0)::numeric) AND (weight <= (100)::numeric)))
);
ALTER TABLE actionplans_baseline ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_baseline_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_baselineactivity (
    id bigint NOT NULL,
    title character varying(500) NOT NULL,
    title_en character varying(500) NOT NULL,
    weight numeric(5,2) NOT NULL,
    start date NOT NULL,
    finish date NOT NULL,
    profile character varying(9) NOT NULL,
    activity_id bigint NOT NULL,
    baseline_id bigint NOT NULL,
    done_when text,
    done_when_en text,
    has_dates boolean,
    CONSTRAINT baselineactivity_start_before_finish CHECK ((finish >= start)),
    CONSTRAINT baselineactivity_weight_within_0_100 CHECK (((weight >= (0)::numeric) AND (weight <= (100)::numeric)))
);
ALTER TABLE actionplans_baselineactivity ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_baselineactivity_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_baselinetarget (
    id bigint NOT NULL,
    target numeric(18,2) NOT NULL,
    baseline_id bigint NOT NULL,
    indicator_id bigint NOT NULL
);
ALTER TABLE actionplans_baselinetarget ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_baselinetarget_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_baselinewords (
    id bigint NOT NULL,
    title character varying(500) NOT NULL,
    title_en character varying(500) NOT NULL,
    objective text NOT NULL,
    objective_en text NOT NULL,
    baseline_id bigint NOT NULL,
    lead jsonb
);
ALTER TABLE actionplans_baselinewords ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_baselinewords_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_evidence (
    id bigint NOT NULL,
    caption character varying(200) NOT NULL,
    is_public boolean NOT NULL,
    added_at timestamp with time zone NOT NULL,
    added_by_id bigint NOT NULL,
    file_id uuid NOT NULL,
    reading_id bigint,
    entry_id bigint,
    thumbnail_id uuid,
    CONSTRAINT evidence_of_one_row CHECK ((((entry_id IS NOT NULL) AND (reading_id IS NULL)) OR ((entry_id IS NULL) AND (reading_id IS NOT NULL))))
);
ALTER TABLE actionplans_evidence ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_evidence_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_formerreceipt (
    id bigint NOT NULL,
    sha256 character varying(64) NOT NULL,
    reason character varying(200) NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint NOT NULL,
    file_id uuid,
    payment_id bigint NOT NULL
);
ALTER TABLE actionplans_formerreceipt ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_formerreceipt_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_funding (
    id bigint NOT NULL,
    kind character varying(7) NOT NULL,
    subject character varying(200) NOT NULL,
    subject_en character varying(200) NOT NULL,
    pledged bigint NOT NULL,
    pledged_on date,
    approved bigint,
    row_version integer NOT NULL,
    decision_id bigint,
    institution_id bigint NOT NULL,
    plan_id bigint NOT NULL,
    ended_because text DEFAULT ''::text NOT NULL,
    ended_on date,
    raised_from bigint,
    CONSTRAINT actionplans_funding_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT funding_approved_has_decision CHECK (((approved IS NULL) OR ((approved >= 0) AND (decision_id IS NOT NULL)))),
    CONSTRAINT funding_pledged_positive CHECK (((pledged >= 1) AND (pledged <= '100000000000000000'::bigint)))
);
ALTER TABLE actionplans_funding ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_funding_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_historicalactionplan (
    id bigint NOT NULL,
    number smallint NOT NULL,
    title character varying(500) NOT NULL,
    title_en character varying(500) NOT NULL,
    objective text NOT NULL,
    objective_en text NOT NULL,
    from_source character varying(200) NOT NULL,
    pillar character varying(10) NOT NULL,
    contact character varying(200) NOT NULL,
    weight numeric(5,2) NOT NULL,
    state character varying(9) NOT NULL,
    stopped_on date,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    approved_by_id bigint,
    history_user_id bigint,
    lead_id bigint,
    stopped_by_id bigint,
    year_id bigint,
    short_title character varying(60) DEFAULT ''::character varying NOT NULL,
    short_title_en character varying(60) DEFAULT ''::character varying NOT NULL,
    is_weight_blank boolean DEFAULT false NOT NULL,
    CONSTRAINT actionplans_historicalactionplan_number_check CHECK ((number >= 0)),
    CONSTRAINT actionplans_historicalactionplan_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE actionplans_historicalactionplan ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_historicalactionplan_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_historicalactionplan_partners (
    id bigint NOT NULL,
    m2m_history_id integer NOT NULL,
    actionplan_id bigint,
    history_id integer NOT NULL,
    institution_id bigint
);
ALTER TABLE actionplans_historicalactionplan_partners ALTER COLUMN m2m_history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_historicalactionplan_partners_m2m_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_historicalactionplan_sections (
    id bigint NOT NULL,
    m2m_history_id integer NOT NULL,
    actionplan_id bigint,
    history_id integer NOT NULL,
    section_id bigint
);
ALTER TABLE actionplans_historicalactionplan_sections ALTER COLUMN m2m_history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_historicalactionplan_sections_m2m_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_historicalactivity (
    id bigint NOT NULL,
    number smallint NOT NULL,
    title character varying(500) NOT NULL,
    title_en character varying(500) NOT NULL,
    weight numeric(5,2) NOT NULL,
    start date NOT NULL,
    finish date NOT NULL,
    profile character varying(9) NOT NULL,
    done_when text NOT NULL,
    done_when_en text NOT NULL,
    row_version integer NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    history_user_id bigint,
    plan_id bigint,
    continues_id bigint,
    after_year character varying(7) DEFAULT ''::character varying NOT NULL,
    slips jsonb,
    responsible character varying(500) DEFAULT ''::character varying NOT NULL,
    is_start_blank boolean DEFAULT false NOT NULL,
    is_weight_blank boolean DEFAULT false NOT NULL,
    has_dates boolean,
    CONSTRAINT actionplans_historicalactivity_number_check CHECK ((number >= 0)),
    CONSTRAINT actionplans_historicalactivity_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE actionplans_historicalactivity ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_historicalactivity_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_historicalfunding (
    id bigint NOT NULL,
    kind character varying(7) NOT NULL,
    subject character varying(200) NOT NULL,
    subject_en character varying(200) NOT NULL,
    pledged bigint NOT NULL,
    pledged_on date,
    approved bigint,
    row_version integer NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    decision_id bigint,
    history_user_id bigint,
    institution_id bigint,
    plan_id bigint,
    ended_because text DEFAULT ''::text NOT NULL,
    ended_on date,
    CONSTRAINT actionplans_historicalfunding_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE actionplans_historicalfunding ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_historicalfunding_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_historicalindicator (
    id bigint NOT NULL,
    number smallint NOT NULL,
    title character varying(200) NOT NULL,
    title_en character varying(200) NOT NULL,
    level character varying(7) NOT NULL,
    unit character varying(40) NOT NULL,
    unit_en character varying(40) NOT NULL,
    direction character varying(4) NOT NULL,
    baseline_value numeric(18,2) NOT NULL,
    baseline_on date,
    target numeric(18,2) NOT NULL,
    row_version integer NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    history_user_id bigint,
    plan_id bigint,
    measure character varying(40) NOT NULL,
    is_yearly boolean DEFAULT false NOT NULL,
    CONSTRAINT actionplans_historicalindicator_number_check CHECK ((number >= 0)),
    CONSTRAINT actionplans_historicalindicator_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE actionplans_historicalindicator ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_historicalindicator_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_historicalplanproposal (
    id bigint NOT NULL,
    act character varying(7) NOT NULL,
    payload jsonb NOT NULL,
    reason text DEFAULT ''::text NOT NULL,
    before jsonb,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    decision_id bigint,
    history_user_id bigint,
    plan_id bigint
);
ALTER TABLE actionplans_historicalplanproposal ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_historicalplanproposal_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_indicator (
    id bigint NOT NULL,
    number smallint NOT NULL,
    title character varying(200) NOT NULL,
    title_en character varying(200) NOT NULL,
    level character varying(7) NOT NULL,
    unit character varying(40) NOT NULL,
    unit_en character varying(40) NOT NULL,
    direction character varying(4) NOT NULL,
    baseline_value numeric(18,2) NOT NULL,
    baseline_on date,
    target numeric(18,2) NOT NULL,
    row_version integer NOT NULL,
    plan_id bigint NOT NULL,
    measure character varying(40) NOT NULL,
    copied_from_id bigint,
    is_yearly boolean DEFAULT false NOT NULL,
    is_removed boolean DEFAULT false NOT NULL,
    replaces_id bigint,
    CONSTRAINT actionplans_indicator_number_check CHECK ((number >= 0)),
    CONSTRAINT actionplans_indicator_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE actionplans_indicator ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_indicator_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_indicatorreading (
    id bigint NOT NULL,
    as_of date NOT NULL,
    recorded_at timestamp with time zone NOT NULL,
    value numeric(18,2) NOT NULL,
    note text NOT NULL,
    indicator_id bigint NOT NULL,
    recorded_by_id bigint NOT NULL,
    is_seen boolean DEFAULT false NOT NULL,
    is_automatic boolean,
    is_minimum boolean
);
ALTER TABLE actionplans_indicatorreading ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_indicatorreading_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_leadreport (
    id bigint NOT NULL,
    text text NOT NULL,
    percent numeric(5,2),
    sent_at timestamp with time zone NOT NULL,
    state character varying(9) NOT NULL,
    answer text NOT NULL,
    answered_at timestamp with time zone,
    row_version integer NOT NULL,
    activity_id bigint,
    answered_by_id bigint,
    entry_id bigint,
    file_id uuid,
    institution_id bigint NOT NULL,
    sent_by_id bigint NOT NULL,
    definition text DEFAULT ''::text NOT NULL,
    indicator_id bigint,
    reading_id bigint,
    value numeric(18,2),
    CONSTRAINT actionplans_leadreport_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT leadreport_has_one_subject CHECK ((((activity_id IS NOT NULL) AND (indicator_id IS NULL) AND (percent IS NOT NULL) AND (reading_id IS NULL) AND (value IS NULL)) OR ((activity_id IS NULL) AND (entry_id IS NULL) AND (indicator_id IS NOT NULL) AND (percent IS NULL) AND (value IS NOT NULL)))),
    CONSTRAINT leadreport_passed_over_with_a_word CHECK (((NOT ((state)::text = 'passed'::text)) OR (NOT (answer = ''::text)))),
    CONSTRAINT leadreport_percent_within_0_100 CHECK (((percent >= (0)::numeric) AND (percent <= (100)::numeric))),
    CONSTRAINT leadreport_taken_into_an_entry CHECK ((((entry_id IS NOT NULL) AND ((state)::text = 'taken'::text)) OR ((reading_id IS NOT NULL) AND ((state)::text = 'taken'::text)) OR ((NOT ((state)::text = 'taken'::text)) AND (entry_id IS NULL) AND (reading_id IS NULL))))
);
ALTER TABLE actionplans_leadreport ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_leadreport_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_monthlock (
    id bigint NOT NULL,
    month smallint NOT NULL,
    is_locked boolean NOT NULL,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint NOT NULL,
    year_id bigint NOT NULL,
    CONSTRAINT actionplans_monthlock_month_check CHECK ((month >= 0)),
    CONSTRAINT monthlock_month_1_to_12 CHECK (((month >= 1) AND (month <= 12))),
    CONSTRAINT monthlock_unlock_has_reason CHECK ((is_locked OR (NOT (reason = ''::text))))
);
ALTER TABLE actionplans_monthlock ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_monthlock_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_papercorrection (
    id bigint NOT NULL,
    kind character varying(6) NOT NULL,
    payload jsonb NOT NULL,
    weights jsonb NOT NULL,
    changes jsonb NOT NULL,
    reason text NOT NULL,
    state character varying(9) NOT NULL,
    recorded_at timestamp with time zone NOT NULL,
    note text NOT NULL,
    decision_id bigint,
    original_id bigint NOT NULL,
    plan_id bigint,
    recorded_by_id bigint NOT NULL,
    reviewed_by_id bigint,
    scan_id uuid,
    year_id bigint NOT NULL,
    CONSTRAINT papercorrection_applied_by_decision CHECK ((((decision_id IS NOT NULL) AND ((state)::text = 'applied'::text)) OR ((NOT ((state)::text = 'applied'::text)) AND (decision_id IS NULL))))
);
ALTER TABLE actionplans_papercorrection ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_papercorrection_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_payment (
    id bigint NOT NULL,
    amount bigint NOT NULL,
    paid_on date NOT NULL,
    note character varying(200) NOT NULL,
    recorded_at timestamp with time zone NOT NULL,
    file_id uuid,
    funding_id bigint NOT NULL,
    recorded_by_id bigint NOT NULL,
    CONSTRAINT payment_amount_positive CHECK (((amount >= 1) AND (amount <= '100000000000000000'::bigint)))
);
ALTER TABLE actionplans_payment ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_payment_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_paymentreversal (
    id bigint NOT NULL,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint NOT NULL,
    payment_id bigint NOT NULL,
    CONSTRAINT paymentreversal_has_reason CHECK ((NOT (reason = ''::text)))
);
ALTER TABLE actionplans_paymentreversal ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_paymentreversal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_planproposal (
    id bigint NOT NULL,
    act character varying(7) NOT NULL,
    payload jsonb NOT NULL,
    decision_id bigint NOT NULL,
    plan_id bigint NOT NULL,
    before jsonb,
    reason text DEFAULT ''::text NOT NULL
);
ALTER TABLE actionplans_planproposal ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_planproposal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_progressentry (
    id bigint NOT NULL,
    as_of date NOT NULL,
    recorded_at timestamp with time zone NOT NULL,
    percent numeric(5,2) NOT NULL,
    narrative text NOT NULL,
    fall_reason text NOT NULL,
    obstacle text NOT NULL,
    corrective_action text NOT NULL,
    activity_id bigint NOT NULL,
    recorded_by_id bigint NOT NULL,
    corrective_action_en text DEFAULT ''::text NOT NULL,
    obstacle_en text DEFAULT ''::text NOT NULL,
    is_seen boolean DEFAULT false NOT NULL,
    progress_word character varying(100) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT progressentry_percent_within_0_100 CHECK (((percent >= (0)::numeric) AND (percent <= (100)::numeric)))
);
ALTER TABLE actionplans_progressentry ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_progressentry_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_supervisionvisit (
    id bigint NOT NULL,
    visited_on date NOT NULL,
    findings text NOT NULL,
    findings_en text NOT NULL,
    is_file_public boolean NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint NOT NULL,
    file_id uuid,
    year_id bigint NOT NULL
);
ALTER TABLE actionplans_supervisionvisit ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_supervisionvisit_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_supervisionvisit_plans (
    id bigint NOT NULL,
    supervisionvisit_id bigint NOT NULL,
    actionplan_id bigint NOT NULL
);
ALTER TABLE actionplans_supervisionvisit_plans ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_supervisionvisit_plans_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_verification (
    id bigint NOT NULL,
    verdict character varying(8) NOT NULL,
    percent numeric(5,2),
    value numeric(18,2),
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint NOT NULL,
    entry_id bigint,
    reading_id bigint,
    visit_id bigint,
    is_undo boolean DEFAULT false NOT NULL,
    is_withdrawal boolean,
    is_replacement boolean,
    CONSTRAINT verification_has_its_figure CHECK ((((entry_id IS NOT NULL) AND (percent >= (0)::numeric) AND (percent <= (100)::numeric) AND ((verdict)::text = 'verified'::text)) OR ((reading_id IS NOT NULL) AND (value IS NOT NULL) AND ((verdict)::text = 'verified'::text)) OR ((percent IS NULL) AND (value IS NULL) AND ((verdict)::text = 'returned'::text)))),
    CONSTRAINT verification_of_one_row CHECK ((((entry_id IS NOT NULL) AND (reading_id IS NULL)) OR ((entry_id IS NULL) AND (reading_id IS NOT NULL)))),
    CONSTRAINT verification_return_has_reason CHECK ((((verdict)::text = 'verified'::text) OR (NOT (reason = ''::text))))
);
ALTER TABLE actionplans_verification ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_verification_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE actionplans_visitwithdrawal (
    id bigint NOT NULL,
    visit_id bigint NOT NULL
);
ALTER TABLE actionplans_visitwithdrawal ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME actionplans_visitwithdrawal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE auth_group (
    id integer NOT NULL,
    name character varying(150) NOT NULL
);
ALTER TABLE auth_group ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME auth_group_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE auth_group_permissions (
    id bigint NOT NULL,
    group_id integer NOT NULL,
    permission_id integer NOT NULL
);
ALTER TABLE auth_group_permissions ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME auth_group_permissions_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE auth_permission (
    id integer NOT NULL,
    name character varying(255) NOT NULL,
    content_type_id integer NOT NULL,
    codename character varying(100) NOT NULL
);
ALTER TABLE auth_permission ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME auth_permission_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE core_contentchange (
    id bigint NOT NULL,
    number integer NOT NULL
);
ALTER TABLE core_contentchange ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME core_contentchange_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_actionitem (
    id bigint NOT NULL,
    number smallint NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    due_on date,
    state character varying(9) NOT NULL,
    closed_on date,
    closing_note text NOT NULL,
    row_version integer NOT NULL,
    agenda_item_id bigint,
    decision_id bigint,
    institution_id bigint,
    meeting_id bigint NOT NULL,
    seat_id bigint,
    report text NOT NULL,
    reported_at timestamp with time zone,
    reported_by_id bigint,
    CONSTRAINT actionitem_closed_has_day CHECK ((((closed_on IS NULL) AND ((state)::text = 'open'::text)) OR ((NOT ((state)::text = 'open'::text)) AND (closed_on IS NOT NULL)))),
    CONSTRAINT actionitem_one_owner CHECK ((((institution_id IS NULL) AND (seat_id IS NOT NULL)) OR ((institution_id IS NOT NULL) AND (seat_id IS NULL)))),
    CONSTRAINT actionitem_report_says_who_when_what CHECK ((((report = ''::text) AND (reported_at IS NULL) AND (reported_by_id IS NULL)) OR ((reported_at IS NOT NULL) AND (reported_by_id IS NOT NULL) AND (NOT (report = ''::text))))),
    CONSTRAINT council_actionitem_number_check CHECK ((number >= 0)),
    CONSTRAINT council_actionitem_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE council_actionitem ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_actionitem_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_agendaitem (
    id bigint NOT NULL,
    "order" smallint NOT NULL,
    kind character varying(12) NOT NULL,
    title character varying(300) NOT NULL,
    title_en character varying(300) NOT NULL,
    presenter character varying(200) NOT NULL,
    text text NOT NULL,
    notes text NOT NULL,
    carried_from_id bigint,
    meeting_id bigint NOT NULL,
    state character varying(9) NOT NULL,
    why text DEFAULT ''::text NOT NULL,
    thread bigint,
    draft_year_id bigint,
    CONSTRAINT council_agendaitem_order_check CHECK (("order" >= 0))
);
ALTER TABLE council_agendaitem ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_agendaitem_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_agreement (
    id bigint NOT NULL,
    number character varying(60) NOT NULL,
    subject character varying(300) NOT NULL,
    subject_en character varying(300) NOT NULL,
    valid_from date NOT NULL,
    valid_to date,
    is_file_public boolean NOT NULL,
    is_sample boolean NOT NULL,
    file_id uuid,
    institution_id bigint NOT NULL,
    CONSTRAINT agreement_from_before_to CHECK (((valid_to IS NULL) OR (valid_to >= valid_from)))
);
ALTER TABLE council_agreement ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_agreement_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_attendance (
    id bigint NOT NULL,
    person character varying(120) NOT NULL,
    described_as character varying(200) NOT NULL,
    status character varying(8) NOT NULL,
    by_alternate character varying(120) NOT NULL,
    institution_id bigint,
    meeting_id bigint NOT NULL,
    seat_id bigint,
    arrived_at time without time zone,
    left_at time without time zone,
    is_online boolean DEFAULT false NOT NULL,
    CONSTRAINT attendance_came_before_left CHECK (((arrived_at IS NULL) OR (left_at IS NULL) OR (left_at >= arrived_at))),
    CONSTRAINT attendance_says_who CHECK (((seat_id IS NOT NULL) OR (NOT ((person)::text = ''::text)) OR (NOT ((described_as)::text = ''::text))))
);
ALTER TABLE council_attendance ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_attendance_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_ballot (
    id bigint NOT NULL,
    sent_on date NOT NULL,
    last_day date NOT NULL,
    decision_id bigint NOT NULL,
    sent_by_id bigint,
    rule_id bigint NOT NULL,
    subject jsonb,
    rejected_on date,
    CONSTRAINT ballot_last_day_after_sent CHECK ((last_day > sent_on))
);
ALTER TABLE council_ballot ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_ballot_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_ballotpaper (
    id bigint NOT NULL,
    person character varying(120) NOT NULL,
    choice character varying(7) NOT NULL,
    answered_at timestamp with time zone,
    ballot_id bigint NOT NULL,
    message_id bigint,
    recorded_by_id bigint,
    seat_id bigint NOT NULL,
    elector jsonb,
    messages_sent integer DEFAULT 0 NOT NULL,
    CONSTRAINT council_ballotpaper_messages_sent_check CHECK ((messages_sent >= 0))
);
ALTER TABLE council_ballotpaper ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_ballotpaper_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_brandversion (
    id bigint NOT NULL,
    since timestamp with time zone,
    accent character varying(7) NOT NULL,
    logo_id uuid
);
ALTER TABLE council_brandversion ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_brandversion_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_cluster (
    id bigint NOT NULL,
    name character varying(200) NOT NULL,
    name_en character varying(200) NOT NULL,
    province character varying(100) NOT NULL,
    province_en character varying(100) NOT NULL,
    first_year smallint NOT NULL,
    years smallint NOT NULL,
    reported_section_count smallint,
    handover_due_year smallint,
    is_only boolean NOT NULL,
    host_institution_id bigint,
    reported_years smallint,
    office_address character varying(300) DEFAULT ''::character varying NOT NULL,
    office_address_en character varying(300) DEFAULT ''::character varying NOT NULL,
    office_email character varying(254) DEFAULT ''::character varying NOT NULL,
    office_hours character varying(160) DEFAULT ''::character varying NOT NULL,
    office_hours_en character varying(160) DEFAULT ''::character varying NOT NULL,
    office_phone character varying(30) DEFAULT ''::character varying NOT NULL,
    has_sample_office boolean DEFAULT false NOT NULL,
    has_sample_introduction boolean DEFAULT false NOT NULL,
    headline character varying(80) DEFAULT ''::character varying NOT NULL,
    headline_en character varying(80) DEFAULT ''::character varying NOT NULL,
    picture_id uuid,
    purpose text DEFAULT ''::text NOT NULL,
    purpose_en text DEFAULT ''::text NOT NULL,
    allows_producers boolean DEFAULT false NOT NULL,
    accent character varying(7) DEFAULT ''::character varying NOT NULL,
    logo_id uuid,
    modules jsonb,
    lists jsonb,
    governance_names jsonb,
    handed_over_on date,
    minutes_opening character varying(80) DEFAULT ''::character varying NOT NULL,
    minutes_opening_en character varying(80) DEFAULT ''::character varying NOT NULL,
    signatory character varying(60) DEFAULT ''::character varying NOT NULL,
    signatory_en character varying(60) DEFAULT ''::character varying NOT NULL,
    signatory_title character varying(80) DEFAULT ''::character varying NOT NULL,
    signatory_title_en character varying(80) DEFAULT ''::character varying NOT NULL,
    set_up_on date,
    stage character varying(11) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT cluster_is_only CHECK (is_only),
    CONSTRAINT cluster_years_1_to_10 CHECK (((years >= 1) AND (years <= 10))),
    CONSTRAINT council_cluster_first_year_check CHECK ((first_year >= 0)),
    CONSTRAINT council_cluster_handover_due_year_check CHECK ((handover_due_year >= 0)),
    CONSTRAINT council_cluster_reported_section_count_check CHECK ((reported_section_count >= 0)),
    CONSTRAINT council_cluster_reported_years_check CHECK ((reported_years >= 0)),
    CONSTRAINT council_cluster_years_check CHECK ((years >= 0))
);
ALTER TABLE council_cluster ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_cluster_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_comment (
    id bigint NOT NULL,
    text text NOT NULL,
    written_at timestamp with time zone NOT NULL,
    agenda_item_id bigint NOT NULL,
    remark_id bigint,
    seat_id bigint NOT NULL,
    came_by character varying(6) DEFAULT ''::character varying NOT NULL,
    entered_by_id bigint,
    is_read boolean DEFAULT false NOT NULL,
    joined_bare_remark boolean DEFAULT false NOT NULL,
    topic character varying(60) DEFAULT ''::character varying NOT NULL,
    topic_name text DEFAULT ''::text NOT NULL,
    topic_name_en text DEFAULT ''::text NOT NULL
);
ALTER TABLE council_comment ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_comment_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_correction (
    id bigint NOT NULL,
    text text NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint NOT NULL,
    meeting_id bigint NOT NULL,
    text_en text DEFAULT ''::text NOT NULL,
    facts jsonb
);
ALTER TABLE council_correction ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_correction_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_councilrule (
    id bigint NOT NULL,
    valid_from date NOT NULL,
    quorum_numerator smallint NOT NULL,
    quorum_denominator smallint NOT NULL,
    second_call_numerator smallint NOT NULL,
    second_call_denominator smallint NOT NULL,
    majority_numerator smallint NOT NULL,
    majority_denominator smallint NOT NULL,
    chair_casting_vote boolean NOT NULL,
    is_sample boolean NOT NULL,
    interested_count boolean DEFAULT true NOT NULL,
    CONSTRAINT council_councilrule_majority_denominator_check CHECK ((majority_denominator >= 0)),
    CONSTRAINT council_councilrule_majority_numerator_check CHECK ((majority_numerator >= 0)),
    CONSTRAINT council_councilrule_quorum_denominator_check CHECK ((quorum_denominator >= 0)),
    CONSTRAINT council_councilrule_quorum_numerator_check CHECK ((quorum_numerator >= 0)),
    CONSTRAINT council_councilrule_second_call_denominator_check CHECK ((second_call_denominator >= 0)),
    CONSTRAINT council_councilrule_second_call_numerator_check CHECK ((second_call_numerator >= 0)),
    CONSTRAINT councilrule_majority_below_1 CHECK (((majority_numerator >= 1) AND (majority_numerator < majority_denominator))),
    CONSTRAINT councilrule_quorum_up_to_1 CHECK (((quorum_numerator >= 1) AND (quorum_numerator <= quorum_denominator))),
    CONSTRAINT councilrule_second_call_up_to_1 CHECK (((second_call_numerator >= 1) AND (second_call_numerator <= second_call_denominator)))
);
ALTER TABLE council_councilrule ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_councilrule_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_decision (
    id bigint NOT NULL,
    number character varying(12),
    text text NOT NULL,
    text_en text NOT NULL,
    state character varying(9) NOT NULL,
    votes_for smallint,
    votes_against smallint,
    votes_abstain smallint,
    by_consensus boolean NOT NULL,
    snapshot jsonb,
    adopted_on date,
    recorded_at timestamp with time zone,
    is_sample boolean NOT NULL,
    agenda_item_id bigint NOT NULL,
    recorded_by_id bigint,
    supersedes_id bigint,
    source_id bigint,
    confidential_until date,
    taken_at time without time zone,
    chair_vote character varying(7),
    reason text,
    drafted jsonb,
    by_majority boolean DEFAULT false NOT NULL,
    CONSTRAINT council_decision_votes_abstain_check CHECK ((votes_abstain >= 0)),
    CONSTRAINT council_decision_votes_against_check CHECK ((votes_against >= 0)),
    CONSTRAINT council_decision_votes_for_check CHECK ((votes_for >= 0)),
    CONSTRAINT decision_adopted_has_snapshot_or_source CHECK (((NOT ((state)::text = 'adopted'::text)) OR ((adopted_on IS NOT NULL) AND (number IS NOT NULL) AND (snapshot IS NOT NULL)) OR ((adopted_on IS NOT NULL) AND (number IS NOT NULL) AND (source_id IS NOT NULL)))),
    CONSTRAINT decision_number_only_when_adopted CHECK ((((state)::text = 'adopted'::text) OR (number IS NULL)))
);
ALTER TABLE council_decision ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_decision_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_decisionwords (
    decision_id bigint NOT NULL,
    key text NOT NULL
);
ALTER TABLE ONLY council_decisionwords ALTER COLUMN key SET STATISTICS 1000;
CREATE TABLE council_editordraft (
    id bigint NOT NULL,
    fields jsonb NOT NULL,
    row_version integer NOT NULL,
    saved_at timestamp with time zone NOT NULL,
    meeting_id bigint NOT NULL,
    user_id bigint NOT NULL,
    CONSTRAINT council_editordraft_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE council_editordraft ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_editordraft_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_historicalactionitem (
    id bigint NOT NULL,
    number smallint NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    due_on date,
    state character varying(9) NOT NULL,
    closed_on date,
    closing_note text NOT NULL,
    row_version integer NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    agenda_item_id bigint,
    decision_id bigint,
    history_user_id bigint,
    institution_id bigint,
    meeting_id bigint,
    seat_id bigint,
    report text NOT NULL,
    reported_at timestamp with time zone,
    reported_by_id bigint,
    CONSTRAINT council_historicalactionitem_number_check CHECK ((number >= 0)),
    CONSTRAINT council_historicalactionitem_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE council_historicalactionitem ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_historicalactionitem_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_historicalagreement (
    id bigint NOT NULL,
    number character varying(60) NOT NULL,
    subject character varying(300) NOT NULL,
    subject_en character varying(300) NOT NULL,
    valid_from date NOT NULL,
    valid_to date,
    is_file_public boolean NOT NULL,
    is_sample boolean NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    file_id uuid,
    history_user_id bigint,
    institution_id bigint
);
ALTER TABLE council_historicalagreement ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_historicalagreement_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_historicalinstitution (
    id bigint NOT NULL,
    key character varying(60) NOT NULL,
    name character varying(200) NOT NULL,
    name_en character varying(200) NOT NULL,
    short_name character varying(60) NOT NULL,
    kind character varying(30) NOT NULL,
    is_support_institution boolean NOT NULL,
    website character varying(200) NOT NULL,
    is_reported boolean NOT NULL,
    is_sample boolean NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    history_user_id bigint,
    logo_id uuid
);
ALTER TABLE council_historicalinstitution ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_historicalinstitution_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_historicalmeeting (
    id bigint NOT NULL,
    number smallint NOT NULL,
    held_on date NOT NULL,
    starts_at time without time zone,
    place character varying(200) NOT NULL,
    call smallint NOT NULL,
    state character varying(9) NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    history_user_id bigint,
    year_id bigint,
    source_id bigint,
    presider_id bigint,
    ends_at time without time zone,
    ended_at time without time zone,
    next_on date,
    next_place character varying(200) DEFAULT ''::character varying NOT NULL,
    place_en character varying(200) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT council_historicalmeeting_call_check CHECK ((call >= 0)),
    CONSTRAINT council_historicalmeeting_number_check CHECK ((number >= 0)),
    CONSTRAINT council_historicalmeeting_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE council_historicalmeeting ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_historicalmeeting_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_historicalseat (
    id bigint NOT NULL,
    person character varying(120) NOT NULL,
    person_en character varying(120) NOT NULL,
    role character varying(12) NOT NULL,
    is_voting boolean NOT NULL,
    decree_number character varying(60) NOT NULL,
    decree_on date,
    valid_from date NOT NULL,
    valid_to date,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    history_user_id bigint,
    user_id bigint,
    institution_id bigint,
    alternate_for_id bigint,
    elected_by_id bigint,
    email character varying(254) NOT NULL,
    mobile character varying(16) DEFAULT ''::character varying NOT NULL,
    firm_name character varying(200) DEFAULT ''::character varying NOT NULL,
    firm_name_en character varying(200) DEFAULT ''::character varying NOT NULL,
    is_abolished boolean DEFAULT false NOT NULL,
    namesake smallint DEFAULT 0 NOT NULL,
    note character varying(80) DEFAULT ''::character varying NOT NULL,
    note_en character varying(80) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT council_historicalseat_namesake_check CHECK ((namesake >= 0)),
    CONSTRAINT council_historicalseat_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE council_historicalseat ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_historicalseat_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_institution (
    id bigint NOT NULL,
    key character varying(60) NOT NULL,
    name character varying(200) NOT NULL,
    name_en character varying(200) NOT NULL,
    short_name character varying(60) NOT NULL,
    kind character varying(30) NOT NULL,
    is_support_institution boolean NOT NULL,
    website character varying(200) NOT NULL,
    is_reported boolean NOT NULL,
    is_sample boolean NOT NULL,
    sort_text character varying(300) NOT NULL,
    logo_id uuid,
    is_typed boolean DEFAULT false NOT NULL,
    contact_person character varying(120) DEFAULT ''::character varying NOT NULL,
    contact_phone character varying(30) DEFAULT ''::character varying NOT NULL
);
ALTER TABLE council_institution ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_institution_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_institutionagent (
    id bigint NOT NULL,
    "position" character varying(80) NOT NULL,
    joined_at timestamp with time zone NOT NULL,
    left_at timestamp with time zone,
    is_sample boolean NOT NULL,
    institution_id bigint NOT NULL,
    user_id bigint NOT NULL
);
ALTER TABLE council_institutionagent ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_institutionagent_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_interest (
    id bigint NOT NULL,
    agenda_item_id bigint NOT NULL,
    attendance_id bigint NOT NULL
);
ALTER TABLE council_interest ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_interest_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_invitation (
    id bigint NOT NULL,
    round smallint NOT NULL,
    person character varying(120) NOT NULL,
    invited_at timestamp with time zone NOT NULL,
    answer character varying(9) NOT NULL,
    alternate character varying(120) NOT NULL,
    answered_at timestamp with time zone,
    meeting_id bigint NOT NULL,
    message_id bigint,
    seat_id bigint NOT NULL,
    agenda jsonb,
    proposals jsonb,
    CONSTRAINT council_invitation_round_check CHECK ((round >= 0))
);
ALTER TABLE council_invitation ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_invitation_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_mailrule (
    id bigint NOT NULL,
    valid_from date NOT NULL,
    answers_numerator smallint NOT NULL,
    answers_denominator smallint NOT NULL,
    majority_numerator smallint NOT NULL,
    majority_denominator smallint NOT NULL,
    majority_of character varying(4) NOT NULL,
    is_sample boolean NOT NULL,
    CONSTRAINT council_mailrule_answers_denominator_check CHECK ((answers_denominator >= 0)),
    CONSTRAINT council_mailrule_answers_numerator_check CHECK ((answers_numerator >= 0)),
    CONSTRAINT council_mailrule_majority_denominator_check CHECK ((majority_denominator >= 0)),
    CONSTRAINT council_mailrule_majority_numerator_check CHECK ((majority_numerator >= 0)),
    CONSTRAINT mailrule_answers_up_to_1 CHECK (((answers_numerator >= 1) AND (answers_numerator <= answers_denominator))),
    CONSTRAINT mailrule_majority_up_to_1 CHECK (((majority_numerator >= 1) AND (majority_numerator <= majority_denominator)))
);
ALTER TABLE council_mailrule ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_mailrule_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_meeting (
    id bigint NOT NULL,
    number smallint NOT NULL,
    held_on date NOT NULL,
    starts_at time without time zone,
    place character varying(200) NOT NULL,
    call smallint NOT NULL,
    state character varying(9) NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    year_id bigint NOT NULL,
    source_id bigint,
    presider_id bigint,
    ends_at time without time zone,
    ended_at time without time zone,
    next_on date,
    next_place character varying(200) DEFAULT ''::character varying NOT NULL,
    place_en character varying(200) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT council_meeting_call_check CHECK ((call >= 0)),
    CONSTRAINT council_meeting_number_check CHECK ((number >= 0)),
    CONSTRAINT council_meeting_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT meeting_number_up_to_99 CHECK (((number >= 0) AND (number <= 99)))
);
ALTER TABLE council_meeting ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_meeting_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_meetingfile (
    id bigint NOT NULL,
    kind character varying(5) NOT NULL,
    caption character varying(200) NOT NULL,
    added_at timestamp with time zone NOT NULL,
    added_by_id bigint,
    agenda_item_id bigint,
    file_id uuid NOT NULL,
    meeting_id bigint NOT NULL,
    is_shared boolean DEFAULT false NOT NULL,
    made_for_id bigint,
    generated_as character varying(100),
    snapshot jsonb,
    CONSTRAINT meetingfile_scan_is_of_the_meeting CHECK ((NOT ((agenda_item_id IS NOT NULL) AND ((kind)::text = 'scan'::text))))
);
ALTER TABLE council_meetingfile ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_meetingfile_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_minutes (
    id bigint NOT NULL,
    document jsonb NOT NULL,
    sha256 character varying(64) NOT NULL,
    confirmed_at timestamp with time zone NOT NULL,
    confirmed_by_id bigint,
    meeting_id bigint NOT NULL
);
ALTER TABLE council_minutes ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_minutes_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_paperminutes (
    id bigint NOT NULL,
    is_public boolean NOT NULL,
    decision_id bigint NOT NULL,
    scan_id uuid NOT NULL
);
ALTER TABLE council_paperminutes ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_paperminutes_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_programyear (
    id bigint NOT NULL,
    year smallint NOT NULL,
    ordinal smallint NOT NULL,
    start date NOT NULL,
    "end" date NOT NULL,
    state character varying(8) NOT NULL,
    approved_on date,
    reported_plan_count smallint,
    is_sample boolean NOT NULL,
    verification_interval smallint DEFAULT 2 NOT NULL,
    reopened_at timestamp with time zone,
    CONSTRAINT council_programyear_ordinal_check CHECK ((ordinal >= 0)),
    CONSTRAINT council_programyear_reported_plan_count_check CHECK ((reported_plan_count >= 0)),
    CONSTRAINT council_programyear_verification_interval_check CHECK ((verification_interval >= 0)),
    CONSTRAINT council_programyear_year_check CHECK ((year >= 0)),
    CONSTRAINT programyear_approved_has_day CHECK ((((approved_on IS NULL) AND ((state)::text = 'planning'::text)) OR ((NOT ((state)::text = 'planning'::text)) AND (approved_on IS NOT NULL)))),
    CONSTRAINT programyear_ordinal_from_1 CHECK ((ordinal >= 1)),
    CONSTRAINT programyear_start_before_end CHECK (("end" > start))
);
ALTER TABLE council_programyear ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_programyear_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_remark (
    id bigint NOT NULL,
    text text NOT NULL,
    agenda_item_id bigint NOT NULL,
    institution_id bigint,
    person character varying(120) DEFAULT ''::character varying NOT NULL,
    seat_id bigint,
    CONSTRAINT remark_has_one_speaker CHECK ((((institution_id IS NOT NULL) AND ((person)::text = ''::text) AND (seat_id IS NULL)) OR ((institution_id IS NULL) AND ((person)::text = ''::text) AND (seat_id IS NOT NULL) AND (NOT (text = ''::text))) OR ((institution_id IS NULL) AND (seat_id IS NULL) AND (NOT ((person)::text = ''::text)) AND (NOT (text = ''::text)))))
);
ALTER TABLE council_remark ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_remark_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_revocation (
    id bigint NOT NULL,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint,
    decision_id bigint NOT NULL,
    CONSTRAINT revocation_has_reason CHECK ((NOT (reason = ''::text)))
);
ALTER TABLE council_revocation ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_revocation_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_seat (
    id bigint NOT NULL,
    person character varying(120) NOT NULL,
    person_en character varying(120) NOT NULL,
    role character varying(12) NOT NULL,
    is_voting boolean NOT NULL,
    decree_number character varying(60) NOT NULL,
    decree_on date,
    valid_from date NOT NULL,
    valid_to date,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    alternate_for_id bigint,
    institution_id bigint,
    user_id bigint,
    elected_by_id bigint,
    email character varying(254) NOT NULL,
    mobile character varying(16) DEFAULT ''::character varying NOT NULL,
    firm_name character varying(200) DEFAULT ''::character varying NOT NULL,
    firm_name_en character varying(200) DEFAULT ''::character varying NOT NULL,
    is_abolished boolean DEFAULT false NOT NULL,
    former_names jsonb DEFAULT '[]'::jsonb NOT NULL,
    namesake smallint DEFAULT 0 NOT NULL,
    note character varying(80) DEFAULT ''::character varying NOT NULL,
    note_en character varying(80) DEFAULT ''::character varying NOT NULL,
    is_name_shared boolean DEFAULT false NOT NULL,
    CONSTRAINT council_seat_namesake_check CHECK ((namesake >= 0)),
    CONSTRAINT council_seat_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT seat_from_before_to CHECK (((valid_to IS NULL) OR (valid_to >= valid_from)))
);
ALTER TABLE council_seat ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_seat_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_seatelection (
    id bigint NOT NULL,
    role character varying(12) NOT NULL,
    person character varying(120) NOT NULL,
    person_en character varying(120) NOT NULL,
    is_voting boolean NOT NULL,
    valid_from date,
    decision_id bigint NOT NULL,
    institution_id bigint,
    replaces_id bigint,
    user_id bigint,
    opened_seat_id bigint,
    replaced_until date,
    namesake smallint DEFAULT 0 NOT NULL,
    note character varying(80) DEFAULT ''::character varying NOT NULL,
    note_en character varying(80) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT council_seatelection_namesake_check CHECK ((namesake >= 0))
);
ALTER TABLE council_seatelection ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_seatelection_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_section (
    id bigint NOT NULL,
    "order" smallint NOT NULL,
    name character varying(120) NOT NULL,
    name_en character varying(120) NOT NULL,
    market character varying(300) NOT NULL,
    market_en character varying(300) NOT NULL,
    is_sample boolean NOT NULL,
    text text DEFAULT ''::text NOT NULL,
    text_en text DEFAULT ''::text NOT NULL,
    CONSTRAINT council_section_order_check CHECK (("order" >= 0))
);
ALTER TABLE council_section ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_section_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_sitepage (
    id bigint NOT NULL,
    name character varying(13) NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    row_version integer NOT NULL,
    CONSTRAINT council_sitepage_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE council_sitepage ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_sitepage_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_source (
    id bigint NOT NULL,
    title character varying(300) NOT NULL,
    title_en character varying(300) NOT NULL,
    number character varying(40) NOT NULL,
    agency character varying(120) NOT NULL,
    published_on date NOT NULL,
    text text NOT NULL
);
ALTER TABLE council_source ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_source_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_statement (
    id bigint NOT NULL,
    "order" smallint NOT NULL,
    topic character varying(24) NOT NULL,
    speaker character varying(120) NOT NULL,
    text text NOT NULL,
    source_id bigint NOT NULL,
    CONSTRAINT council_statement_order_check CHECK (("order" >= 0))
);
ALTER TABLE council_statement ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_statement_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_takenbackminutes (
    id bigint NOT NULL,
    document jsonb NOT NULL,
    sha256 character varying(64) NOT NULL,
    confirmed_at timestamp with time zone NOT NULL,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint,
    confirmed_by_id bigint,
    meeting_id bigint NOT NULL
);
ALTER TABLE council_takenbackminutes ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_takenbackminutes_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE council_vote (
    id bigint NOT NULL,
    choice character varying(7) NOT NULL,
    decision_id bigint NOT NULL,
    seat_id bigint NOT NULL
);
ALTER TABLE council_vote ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME council_vote_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE django_admin_log (
    id integer NOT NULL,
    action_time timestamp with time zone NOT NULL,
    object_id text,
    object_repr character varying(200) NOT NULL,
    action_flag smallint NOT NULL,
    change_message text NOT NULL,
    content_type_id integer,
    user_id bigint NOT NULL,
    CONSTRAINT django_admin_log_action_flag_check CHECK ((action_flag >= 0))
);
ALTER TABLE django_admin_log ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME django_admin_log_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE django_content_type (
    id integer NOT NULL,
    app_label character varying(100) NOT NULL,
    model character varying(100) NOT NULL
);
ALTER TABLE django_content_type ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME django_content_type_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE django_migrations (
    id bigint NOT NULL,
    app character varying(255) NOT NULL,
    name character varying(255) NOT NULL,
    applied timestamp with time zone NOT NULL
);
ALTER TABLE django_migrations ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME django_migrations_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE django_session (
    session_key character varying(40) NOT NULL,
    session_data text NOT NULL,
    expire_date timestamp with time zone NOT NULL
);
CREATE TABLE dues_charge (
    id bigint NOT NULL,
    size character varying(6) NOT NULL,
    charged_on date NOT NULL,
    reminder_stage smallint NOT NULL,
    firm_id bigint NOT NULL,
    merged_into_id bigint,
    schedule_id bigint NOT NULL,
    amount bigint,
    months smallint DEFAULT 12,
    CONSTRAINT dues_charge_months_check CHECK ((months >= 0)),
    CONSTRAINT dues_charge_reminder_stage_check CHECK ((reminder_stage >= 0))
);
ALTER TABLE dues_charge ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME dues_charge_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE dues_feeschedule (
    id bigint NOT NULL,
    year smallint NOT NULL,
    starts_on date NOT NULL,
    ends_on date NOT NULL,
    due_on date NOT NULL,
    micro bigint NOT NULL,
    small bigint NOT NULL,
    medium bigint NOT NULL,
    large bigint NOT NULL,
    instructions text NOT NULL,
    instructions_en text NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    network_id bigint NOT NULL,
    newcomers_pay character varying(6) DEFAULT 'full'::character varying NOT NULL,
    CONSTRAINT dues_feeschedule_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT dues_feeschedule_year_check CHECK ((year >= 0)),
    CONSTRAINT feeschedule_not_negative CHECK (((large >= 0) AND (medium >= 0) AND (micro >= 0) AND (small >= 0)))
);
ALTER TABLE dues_feeschedule ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME dues_feeschedule_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE dues_historicalfeeschedule (
    id bigint NOT NULL,
    year smallint NOT NULL,
    starts_on date NOT NULL,
    ends_on date NOT NULL,
    due_on date NOT NULL,
    micro bigint NOT NULL,
    small bigint NOT NULL,
    medium bigint NOT NULL,
    large bigint NOT NULL,
    instructions text NOT NULL,
    instructions_en text NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    history_user_id bigint,
    network_id bigint,
    newcomers_pay character varying(6) DEFAULT 'full'::character varying NOT NULL,
    CONSTRAINT dues_historicalfeeschedule_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT dues_historicalfeeschedule_year_check CHECK ((year >= 0))
);
ALTER TABLE dues_historicalfeeschedule ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME dues_historicalfeeschedule_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE dues_payment (
    id bigint NOT NULL,
    is_waiver boolean NOT NULL,
    amount bigint NOT NULL,
    paid_on date NOT NULL,
    reference character varying(60) NOT NULL,
    reason character varying(200) NOT NULL,
    recorded_at timestamp with time zone NOT NULL,
    charge_id bigint,
    enrolment_id bigint,
    recorded_by_id bigint NOT NULL,
    is_credit_transfer boolean DEFAULT false NOT NULL,
    "group" uuid,
    CONSTRAINT duespayment_amount_or_refund CHECK (((amount >= 1) OR ((amount <= '-1'::integer) AND (NOT is_waiver)))),
    CONSTRAINT duespayment_for_one_thing CHECK ((((charge_id IS NOT NULL) AND (enrolment_id IS NULL)) OR ((charge_id IS NULL) AND (enrolment_id IS NOT NULL)))),
    CONSTRAINT duespayment_waiver_has_reason CHECK (((NOT is_waiver) OR (NOT ((reason)::text = ''::text))))
);
ALTER TABLE dues_payment ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME dues_payment_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE dues_publishedpayment (
    id bigint NOT NULL,
    amount bigint NOT NULL,
    counted_on date NOT NULL,
    payment_id bigint NOT NULL
);
ALTER TABLE dues_publishedpayment ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME dues_publishedpayment_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE dues_receipt (
    id bigint NOT NULL,
    amount bigint NOT NULL,
    paid_on date NOT NULL,
    reference character varying(60) NOT NULL,
    state character varying(9) NOT NULL,
    reason character varying(200) NOT NULL,
    sent_at timestamp with time zone NOT NULL,
    row_version integer NOT NULL,
    charge_id bigint NOT NULL,
    file_id uuid,
    payment_id bigint,
    sent_by_id bigint NOT NULL,
    CONSTRAINT dues_receipt_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT receipt_confirmed_has_payment CHECK (((NOT ((state)::text = 'confirmed'::text)) OR (payment_id IS NOT NULL)))
);
ALTER TABLE dues_receipt ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME dues_receipt_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE dues_reversal (
    id bigint NOT NULL,
    reason character varying(500) NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint NOT NULL,
    payment_id bigint NOT NULL,
    CONSTRAINT duesreversal_has_reason CHECK ((NOT ((reason)::text = ''::text)))
);
ALTER TABLE dues_reversal ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME dues_reversal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE editions_closingreport (
    id smallint NOT NULL,
    relevance text NOT NULL,
    relevance_en text NOT NULL,
    coherence text NOT NULL,
    coherence_en text NOT NULL,
    effectiveness text NOT NULL,
    effectiveness_en text NOT NULL,
    efficiency text NOT NULL,
    efficiency_en text NOT NULL,
    impact text NOT NULL,
    impact_en text NOT NULL,
    sustainability text NOT NULL,
    sustainability_en text NOT NULL,
    is_published boolean NOT NULL,
    is_sample boolean NOT NULL,
    signatory character varying(160) DEFAULT ''::character varying NOT NULL,
    signatory_en character varying(160) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT closingreport_is_single CHECK ((id = 1)),
    CONSTRAINT editions_closingreport_id_check CHECK ((id >= 0))
);
CREATE TABLE editions_closingversion (
    id bigint NOT NULL,
    number smallint NOT NULL,
    document jsonb NOT NULL,
    published_at timestamp with time zone NOT NULL,
    is_sample boolean NOT NULL,
    published_by_id bigint,
    CONSTRAINT editions_closingversion_number_check CHECK ((number >= 0))
);
ALTER TABLE editions_closingversion ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME editions_closingversion_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE editions_editionfile (
    id bigint NOT NULL,
    kind character varying(4) NOT NULL,
    language character varying(2) NOT NULL,
    sha256 character varying(64) NOT NULL,
    file_id uuid NOT NULL,
    edition_id bigint NOT NULL
);
ALTER TABLE editions_editionfile ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME editions_editionfile_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE editions_editionjob (
    id bigint NOT NULL,
    language character varying(2) NOT NULL,
    state character varying(7) NOT NULL,
    done smallint NOT NULL,
    total smallint NOT NULL,
    problem text NOT NULL,
    at timestamp with time zone NOT NULL,
    claimed_at timestamp with time zone,
    ended_at timestamp with time zone,
    by_id bigint NOT NULL,
    edition_id bigint NOT NULL,
    CONSTRAINT editions_editionjob_done_check CHECK ((done >= 0)),
    CONSTRAINT editions_editionjob_total_check CHECK ((total >= 0))
);
ALTER TABLE editions_editionjob ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME editions_editionjob_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE editions_editionnote (
    id bigint NOT NULL,
    kind character varying(10) NOT NULL,
    subject character varying(60) NOT NULL,
    reason text NOT NULL,
    corrective_action text NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint,
    edition_id bigint NOT NULL,
    CONSTRAINT editionnote_says_why CHECK (((NOT (reason = ''::text)) AND (((kind)::text = 'unverified'::text) OR (NOT (corrective_action = ''::text)))))
);
ALTER TABLE editions_editionnote ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME editions_editionnote_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE editions_staticcopy (
    id bigint NOT NULL,
    state character varying(7) NOT NULL,
    done integer NOT NULL,
    total integer NOT NULL,
    problem text NOT NULL,
    language character varying(2) NOT NULL,
    at timestamp with time zone NOT NULL,
    claimed_at timestamp with time zone,
    ended_at timestamp with time zone,
    started_at timestamp with time zone,
    pages integer NOT NULL,
    missing integer NOT NULL,
    by_id bigint,
    file_id uuid,
    is_recalled boolean DEFAULT false NOT NULL,
    CONSTRAINT editions_staticcopy_done_check CHECK ((done >= 0)),
    CONSTRAINT editions_staticcopy_missing_check CHECK ((missing >= 0)),
    CONSTRAINT editions_staticcopy_pages_check CHECK ((pages >= 0)),
    CONSTRAINT editions_staticcopy_total_check CHECK ((total >= 0))
);
ALTER TABLE editions_staticcopy ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME editions_staticcopy_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE editions_takenbackedition (
    id bigint NOT NULL,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint,
    edition_id bigint NOT NULL,
    CONSTRAINT takenbackedition_has_reason CHECK ((NOT (reason = ''::text)))
);
ALTER TABLE editions_takenbackedition ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME editions_takenbackedition_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE editions_yearedition (
    id bigint NOT NULL,
    number smallint NOT NULL,
    state character varying(10) NOT NULL,
    as_of date,
    erratum text NOT NULL,
    erratum_en text NOT NULL,
    document text NOT NULL,
    sha256 character varying(64) NOT NULL,
    previous character varying(64) NOT NULL,
    place integer,
    seal character varying(64) NOT NULL,
    frozen_at timestamp with time zone,
    published_at timestamp with time zone,
    is_sample boolean NOT NULL,
    begun_by_id bigint,
    decision_id bigint,
    frozen_by_id bigint,
    year_id bigint NOT NULL,
    CONSTRAINT editions_yearedition_number_check CHECK ((number >= 0)),
    CONSTRAINT editions_yearedition_place_check CHECK ((place >= 0)),
    CONSTRAINT yearedition_frozen_has_document CHECK ((((document = ''::text) AND (frozen_at IS NULL) AND (place IS NULL) AND ((sha256)::text = ''::text) AND ((state)::text = 'draft'::text)) OR ((NOT ((state)::text = 'draft'::text)) AND (NOT (document = ''::text)) AND (NOT ((sha256)::text = ''::text)) AND (as_of IS NOT NULL) AND (frozen_at IS NOT NULL) AND (place >= 1)))),
    CONSTRAINT yearedition_later_one_says_what_changed CHECK (((number = 1) OR (NOT (erratum = ''::text)))),
    CONSTRAINT yearedition_published_by_decision CHECK ((((published_at IS NULL) AND ((state)::text = ANY ((ARRAY['draft'::character varying, 'frozen'::character varying])::text[]))) OR ((decision_id IS NOT NULL) AND (published_at IS NOT NULL) AND ((state)::text = ANY ((ARRAY['published'::character varying, 'superseded'::character varying])::text[])))))
);
ALTER TABLE editions_yearedition ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME editions_yearedition_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE filing_acknowledgedfinding (
    id bigint NOT NULL,
    check_name character varying(80) NOT NULL,
    finding_key character varying(120) NOT NULL
);
ALTER TABLE filing_acknowledgedfinding ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME filing_acknowledgedfinding_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE filing_idempotencykey (
    key character varying(64) NOT NULL,
    action character varying(80) NOT NULL,
    result character varying(200) NOT NULL,
    claimed_at timestamp with time zone NOT NULL,
    user_id bigint
);
CREATE TABLE filing_importbatch (
    id bigint NOT NULL,
    kind character varying NOT NULL,
    subject character varying NOT NULL,
    file_name character varying NOT NULL,
    at timestamp with time zone NOT NULL,
    created jsonb NOT NULL,
    changed jsonb NOT NULL,
    undone_at timestamp with time zone,
    undo_reason text NOT NULL,
    by_id bigint,
    undone_by_id bigint,
    added jsonb DEFAULT '[]'::jsonb NOT NULL,
    attached jsonb DEFAULT '[]'::jsonb NOT NULL,
    row_hashes jsonb DEFAULT '[]'::jsonb NOT NULL,
    CONSTRAINT importbatch_undone_has_reason CHECK (((undone_at IS NULL) OR (NOT (undo_reason = ''::text))))
);
ALTER TABLE filing_importbatch ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME filing_importbatch_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE filing_listword (
    id bigint NOT NULL,
    of character varying(40) NOT NULL,
    "column" character varying(40) NOT NULL,
    word character varying(200) NOT NULL,
    meaning character varying(200) NOT NULL,
    said_at timestamp with time zone NOT NULL
);
ALTER TABLE filing_listword ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME filing_listword_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE filing_seal (
    id bigint NOT NULL,
    first_id bigint NOT NULL,
    last_id bigint NOT NULL,
    count integer NOT NULL,
    previous character varying(64) NOT NULL,
    root character varying(64) NOT NULL,
    sealed_at timestamp with time zone NOT NULL,
    CONSTRAINT filing_seal_count_check CHECK ((count >= 0)),
    CONSTRAINT seal_first_before_last CHECK ((last_id >= first_id))
);
ALTER TABLE filing_seal ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME filing_seal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE filing_statechange (
    id bigint NOT NULL,
    at timestamp with time zone NOT NULL,
    role character varying NOT NULL,
    model character varying(80) NOT NULL,
    object_key character varying(120) NOT NULL,
    old character varying NOT NULL,
    new character varying NOT NULL,
    why text NOT NULL,
    sha256 character varying(64) NOT NULL,
    by_id bigint
);
ALTER TABLE filing_statechange ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME filing_statechange_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE filing_storedfile (
    id uuid NOT NULL,
    sha256 character varying(64) NOT NULL,
    name character varying(120) NOT NULL,
    content_type character varying(100) NOT NULL,
    size bigint NOT NULL,
    uploaded_at timestamp with time zone NOT NULL,
    is_sample boolean NOT NULL,
    uploaded_by_id bigint,
    CONSTRAINT filing_storedfile_size_check CHECK ((size >= 0))
);
CREATE TABLE filing_valuecorrection (
    id bigint NOT NULL,
    model character varying(80) NOT NULL,
    object_key character varying(120) NOT NULL,
    row_id bigint NOT NULL,
    field character varying(60) NOT NULL,
    former text NOT NULL,
    value text NOT NULL,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint,
    CONSTRAINT valuecorrection_has_reason CHECK ((NOT (reason = ''::text)))
);
ALTER TABLE filing_valuecorrection ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME filing_valuecorrection_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE filing_withholding (
    id bigint NOT NULL,
    model character varying NOT NULL,
    row_id bigint,
    role character varying NOT NULL,
    reason text NOT NULL,
    at timestamp with time zone NOT NULL,
    file_id uuid,
    CONSTRAINT withholding_has_reason CHECK ((NOT (reason = ''::text))),
    CONSTRAINT withholding_of_file_or_text CHECK ((((file_id IS NULL) AND (row_id IS NOT NULL)) OR ((file_id IS NOT NULL) AND (row_id IS NULL))))
);
ALTER TABLE filing_withholding ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME filing_withholding_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE handover_assessment (
    id bigint NOT NULL,
    as_of date NOT NULL,
    score smallint NOT NULL,
    note text NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint NOT NULL,
    criterion_id bigint NOT NULL,
    CONSTRAINT assessment_score_within_0_4 CHECK (((score >= 0) AND (score <= 4))),
    CONSTRAINT handover_assessment_score_check CHECK ((score >= 0))
);
ALTER TABLE handover_assessment ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME handover_assessment_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE handover_assessmentevidence (
    id bigint NOT NULL,
    caption character varying(200) NOT NULL,
    is_public boolean NOT NULL,
    added_at timestamp with time zone NOT NULL,
    added_by_id bigint NOT NULL,
    assessment_id bigint NOT NULL,
    file_id uuid NOT NULL
);
ALTER TABLE handover_assessmentevidence ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME handover_assessmentevidence_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE handover_criterion (
    id bigint NOT NULL,
    key character varying(60) NOT NULL,
    "order" smallint NOT NULL,
    text character varying(300) NOT NULL,
    text_en character varying(300) NOT NULL,
    source character varying(300) NOT NULL,
    source_en character varying(300) NOT NULL,
    weight numeric(5,2) NOT NULL,
    must_have boolean NOT NULL,
    threshold smallint,
    measure character varying(300) NOT NULL,
    measure_en character varying(300) NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    confirmed_by_id bigint,
    counted character varying(40) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT criterion_threshold_within_1_4 CHECK (((threshold IS NULL) OR ((threshold >= 1) AND (threshold <= 4)))),
    CONSTRAINT criterion_weight_within_0_100 CHECK (((weight > (0)::numeric) AND (weight <= (100)::numeric))),
    CONSTRAINT handover_criterion_order_check CHECK (("order" >= 0)),
    CONSTRAINT handover_criterion_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT handover_criterion_threshold_check CHECK ((threshold >= 0))
);
ALTER TABLE handover_criterion ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME handover_criterion_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE handover_duty (
    id bigint NOT NULL,
    number smallint NOT NULL,
    title character varying(200) NOT NULL,
    title_en character varying(200) NOT NULL,
    due_on date NOT NULL,
    state character varying(11) NOT NULL,
    shadowing_on date,
    transferred_on date,
    accepted_on date,
    returned_because text NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    accepted_by_id bigint,
    holder_id bigint,
    holder_seat_id bigint,
    receiver_id bigint NOT NULL,
    transferred_by_id bigint,
    CONSTRAINT duty_accepted_has_day_and_receiver CHECK ((((accepted_by_id IS NOT NULL) AND (accepted_on IS NOT NULL) AND ((state)::text = 'accepted'::text)) OR ((NOT ((state)::text = 'accepted'::text)) AND (accepted_by_id IS NULL) AND (accepted_on IS NULL)))),
    CONSTRAINT duty_not_accepted_by_its_giver CHECK (((accepted_by_id IS NULL) OR (NOT ((accepted_by_id = transferred_by_id) AND (accepted_by_id IS NOT NULL) AND (transferred_by_id IS NOT NULL))))),
    CONSTRAINT duty_of_one_holder CHECK ((((holder_id IS NOT NULL) AND (holder_seat_id IS NULL)) OR ((holder_id IS NULL) AND (holder_seat_id IS NOT NULL)))),
    CONSTRAINT duty_shadowed_has_day CHECK ((((shadowing_on IS NULL) AND ((state)::text = 'planned'::text)) OR ((NOT ((state)::text = 'planned'::text)) AND (shadowing_on IS NOT NULL)))),
    CONSTRAINT duty_transferred_has_day_and_giver CHECK (((((state)::text = ANY ((ARRAY['planned'::character varying, 'shadowing'::character varying])::text[])) AND (transferred_by_id IS NULL) AND (transferred_on IS NULL)) OR (((state)::text = ANY ((ARRAY['transferred'::character varying, 'accepted'::character varying])::text[])) AND (transferred_by_id IS NOT NULL) AND (transferred_on IS NOT NULL)))),
    CONSTRAINT handover_duty_number_check CHECK ((number >= 0)),
    CONSTRAINT handover_duty_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE handover_duty ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME handover_duty_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE handover_export (
    id uuid NOT NULL,
    state character varying(7) NOT NULL,
    done integer NOT NULL,
    total integer NOT NULL,
    rows bigint NOT NULL,
    missing integer NOT NULL,
    problem text NOT NULL,
    language character varying(2) NOT NULL,
    at timestamp with time zone NOT NULL,
    claimed_at timestamp with time zone,
    ended_at timestamp with time zone,
    by_id bigint NOT NULL,
    file_id uuid,
    CONSTRAINT handover_export_done_check CHECK ((done >= 0)),
    CONSTRAINT handover_export_missing_check CHECK ((missing >= 0)),
    CONSTRAINT handover_export_rows_check CHECK ((rows >= 0)),
    CONSTRAINT handover_export_total_check CHECK ((total >= 0))
);
CREATE TABLE handover_handoverclosing (
    id bigint NOT NULL,
    state character varying(8) NOT NULL,
    exception text NOT NULL,
    snapshot jsonb NOT NULL,
    closed_on date,
    proposed_at timestamp with time zone NOT NULL,
    decision_id bigint NOT NULL,
    proposed_by_id bigint NOT NULL,
    CONSTRAINT handoverclosing_closed_has_day CHECK ((((closed_on IS NULL) AND ((state)::text = 'proposed'::text)) OR ((closed_on IS NOT NULL) AND ((state)::text = 'closed'::text))))
);
ALTER TABLE handover_handoverclosing ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME handover_handoverclosing_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE handover_networkofficer (
    id bigint NOT NULL,
    role character varying(9) NOT NULL,
    valid_from date NOT NULL,
    valid_to date,
    network_id bigint NOT NULL,
    user_id bigint NOT NULL,
    CONSTRAINT networkofficer_from_before_to CHECK (((valid_to IS NULL) OR (valid_to >= valid_from)))
);
ALTER TABLE handover_networkofficer ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME handover_networkofficer_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE handover_roletransfer (
    id bigint NOT NULL,
    "group" character varying(150) NOT NULL,
    at timestamp with time zone NOT NULL,
    arriving_id bigint NOT NULL,
    by_id bigint NOT NULL,
    leaving_id bigint NOT NULL,
    CONSTRAINT roletransfer_between_two_people CHECK ((NOT (leaving_id = arriving_id)))
);
ALTER TABLE handover_roletransfer ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME handover_roletransfer_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE ideas_historicalideacall (
    id bigint NOT NULL,
    slug character varying(60) NOT NULL,
    title character varying(160) NOT NULL,
    title_en character varying(160) NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    opens_on date NOT NULL,
    closes_on date NOT NULL,
    weight_feasibility numeric(5,2) NOT NULL,
    weight_effect numeric(5,2) NOT NULL,
    weight_cost numeric(5,2) NOT NULL,
    weight_fit numeric(5,2) NOT NULL,
    is_sample boolean NOT NULL,
    created_at timestamp with time zone NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    history_user_id bigint
);
ALTER TABLE ideas_historicalideacall ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME ideas_historicalideacall_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE ideas_historicalideacall_sections (
    id bigint NOT NULL,
    m2m_history_id integer NOT NULL,
    history_id integer NOT NULL,
    section_id bigint,
    ideacall_id bigint
);
ALTER TABLE ideas_historicalideacall_sections ALTER COLUMN m2m_history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME ideas_historicalideacall_sections_m2m_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE ideas_idea (
    id bigint NOT NULL,
    code character varying(24) NOT NULL,
    title character varying(160) NOT NULL,
    problem text NOT NULL,
    solution text NOT NULL,
    expected_effect text NOT NULL,
    name character varying(120) NOT NULL,
    contact character varying(254) NOT NULL,
    is_named boolean NOT NULL,
    language character varying(2) NOT NULL,
    state character varying(11) NOT NULL,
    question text NOT NULL,
    answer text NOT NULL,
    reason text NOT NULL,
    submitted_at timestamp with time zone NOT NULL,
    screened_at timestamp with time zone,
    scored_at timestamp with time zone,
    decided_at timestamp with time zone,
    converted_at timestamp with time zone,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    sort_text character varying(300) NOT NULL,
    activity_id bigint,
    agenda_item_id bigint,
    decision_id bigint,
    firm_id bigint,
    plan_id bigint,
    user_id bigint,
    call_id bigint,
    CONSTRAINT idea_activity_with_its_plan CHECK (((activity_id IS NULL) OR (plan_id IS NOT NULL))),
    CONSTRAINT idea_adopted_by_a_decision CHECK (((NOT ((state)::text = ANY ((ARRAY['adopted'::character varying, 'converted'::character varying])::text[]))) OR (decision_id IS NOT NULL))),
    CONSTRAINT idea_by_a_firm_or_a_person CHECK (((firm_id IS NOT NULL) OR ((NOT ((name)::text = ''::text)) AND (NOT ((contact)::text = ''::text))))),
    CONSTRAINT idea_converted_has_its_plan CHECK ((((plan_id IS NOT NULL) AND ((state)::text = 'converted'::text)) OR ((NOT ((state)::text = 'converted'::text)) AND (plan_id IS NULL)))),
    CONSTRAINT idea_rejected_with_reason CHECK (((NOT ((state)::text = 'rejected'::text)) OR (NOT (reason = ''::text)))),
    CONSTRAINT idea_scored_before_the_council CHECK (((scored_at IS NOT NULL) OR (NOT ((state)::text = 'scored'::text)))),
    CONSTRAINT ideas_idea_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE ideas_idea ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME ideas_idea_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE ideas_idea_sections (
    id bigint NOT NULL,
    idea_id bigint NOT NULL,
    section_id bigint NOT NULL
);
ALTER TABLE ideas_idea_sections ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME ideas_idea_sections_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE ideas_ideaattachment (
    id bigint NOT NULL,
    file_id uuid NOT NULL,
    idea_id bigint,
    draft_id uuid
);
ALTER TABLE ideas_ideaattachment ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME ideas_ideaattachment_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE ideas_ideacall (
    id bigint NOT NULL,
    slug character varying(60) NOT NULL,
    title character varying(160) NOT NULL,
    title_en character varying(160) NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    opens_on date NOT NULL,
    closes_on date NOT NULL,
    weight_feasibility numeric(5,2) NOT NULL,
    weight_effect numeric(5,2) NOT NULL,
    weight_cost numeric(5,2) NOT NULL,
    weight_fit numeric(5,2) NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    CONSTRAINT ideacall_days_in_order CHECK ((closes_on >= opens_on)),
    CONSTRAINT ideacall_no_weight_below_0 CHECK (((weight_cost >= (0)::numeric) AND (weight_effect >= (0)::numeric) AND (weight_feasibility >= (0)::numeric) AND (weight_fit >= (0)::numeric))),
    CONSTRAINT ideacall_weights_sum_to_100 CHECK (((weight_feasibility > (((99.995 - weight_effect) - weight_cost) - weight_fit)) AND (weight_feasibility < (((100.005 - weight_effect) - weight_cost) - weight_fit)))),
    CONSTRAINT ideas_ideacall_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE ideas_ideacall ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME ideas_ideacall_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE ideas_ideacall_sections (
    id bigint NOT NULL,
    ideacall_id bigint NOT NULL,
    section_id bigint NOT NULL
);
ALTER TABLE ideas_ideacall_sections ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME ideas_ideacall_sections_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE ideas_ideadraft (
    contact character varying(254) NOT NULL,
    code_hash character varying(128) NOT NULL,
    code_sent_at timestamp with time zone,
    code_tries smallint NOT NULL,
    confirmed_at timestamp with time zone,
    id uuid NOT NULL,
    payload jsonb NOT NULL,
    language character varying(2) NOT NULL,
    row_version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    touched_at timestamp with time zone NOT NULL,
    sent_at timestamp with time zone,
    firm_id bigint,
    idea_id bigint,
    user_id bigint,
    CONSTRAINT ideas_ideadraft_code_tries_check CHECK ((code_tries >= 0)),
    CONSTRAINT ideas_ideadraft_row_version_check CHECK ((row_version >= 0))
);
CREATE TABLE ideas_ideaproposal (
    id bigint NOT NULL,
    act character varying(6) NOT NULL,
    reason text NOT NULL,
    decision_id bigint NOT NULL,
    idea_id bigint NOT NULL,
    CONSTRAINT ideaproposal_rejects_with_reason CHECK (((NOT ((act)::text = 'reject'::text)) OR (NOT (reason = ''::text))))
);
ALTER TABLE ideas_ideaproposal ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME ideas_ideaproposal_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE ideas_ideascore (
    id bigint NOT NULL,
    feasibility smallint,
    effect smallint,
    cost smallint,
    fit smallint,
    comment text NOT NULL,
    has_conflict boolean NOT NULL,
    conflict text NOT NULL,
    assigned_at timestamp with time zone NOT NULL,
    given_at timestamp with time zone,
    is_final boolean NOT NULL,
    idea_id bigint NOT NULL,
    scorer_id bigint NOT NULL,
    CONSTRAINT ideas_ideascore_cost_check CHECK ((cost >= 0)),
    CONSTRAINT ideas_ideascore_effect_check CHECK ((effect >= 0)),
    CONSTRAINT ideas_ideascore_feasibility_check CHECK ((feasibility >= 0)),
    CONSTRAINT ideas_ideascore_fit_check CHECK ((fit >= 0)),
    CONSTRAINT ideascore_final_is_whole CHECK (((NOT is_final) OR (given_at IS NOT NULL))),
    CONSTRAINT ideascore_no_figures_with_a_conflict CHECK (((NOT has_conflict) OR ((given_at IS NULL) AND (NOT (conflict = ''::text))))),
    CONSTRAINT ideascore_whole_or_not_yet CHECK ((((cost IS NULL) AND (effect IS NULL) AND (feasibility IS NULL) AND (fit IS NULL) AND (given_at IS NULL)) OR (((cost >= 1) AND (cost <= 5)) AND ((effect >= 1) AND (effect <= 5)) AND ((feasibility >= 1) AND (feasibility <= 5)) AND ((fit >= 1) AND (fit <= 5)) AND (given_at IS NOT NULL))))
);
ALTER TABLE ideas_ideascore ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME ideas_ideascore_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_answerpartner (
    id bigint NOT NULL,
    share numeric(5,2) NOT NULL,
    task character varying(300) NOT NULL,
    asked_at timestamp with time zone NOT NULL,
    confirmed_at timestamp with time zone,
    answer_id bigint NOT NULL,
    firm_id bigint NOT NULL,
    network_id bigint NOT NULL,
    former_member boolean DEFAULT false NOT NULL,
    CONSTRAINT answerpartner_share_leaves_some CHECK (((share > (0)::numeric) AND (share < (100)::numeric)))
);
ALTER TABLE market_answerpartner ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_answerpartner_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_buyerapplication (
    id bigint NOT NULL,
    organisation character varying(200) NOT NULL,
    name character varying(120) NOT NULL,
    "position" character varying(80) NOT NULL,
    contact character varying(254) NOT NULL,
    text text NOT NULL,
    language character varying(2) NOT NULL,
    applied_at timestamp with time zone NOT NULL,
    declined_at timestamp with time zone
);
ALTER TABLE market_buyerapplication ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_buyerapplication_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_caseevidence (
    id bigint NOT NULL,
    added_at timestamp with time zone NOT NULL,
    added_by_id bigint NOT NULL,
    file_id uuid NOT NULL,
    case_id bigint NOT NULL
);
ALTER TABLE market_caseevidence ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_caseevidence_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_casefigures (
    id bigint NOT NULL,
    number integer NOT NULL,
    made_at timestamp with time zone NOT NULL,
    added integer NOT NULL,
    document jsonb NOT NULL,
    is_sample boolean NOT NULL,
    made_by_id bigint,
    CONSTRAINT market_casefigures_added_check CHECK ((added >= 0)),
    CONSTRAINT market_casefigures_number_check CHECK ((number >= 0))
);
ALTER TABLE market_casefigures ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_casefigures_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_casereason (
    id bigint NOT NULL,
    key character varying(60) NOT NULL,
    name character varying(120) NOT NULL,
    name_en character varying(120) NOT NULL,
    "order" smallint NOT NULL,
    is_in_use boolean NOT NULL,
    CONSTRAINT market_casereason_order_check CHECK (("order" >= 0))
);
ALTER TABLE market_casereason ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_casereason_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_finding (
    id bigint NOT NULL,
    number integer NOT NULL,
    kind character varying(11) NOT NULL,
    severity character varying(6) NOT NULL,
    title character varying(200) NOT NULL,
    title_en character varying(200) NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    identified_on date NOT NULL,
    origin character varying(7) NOT NULL,
    source_text character varying(300) NOT NULL,
    source_text_en character varying(300) NOT NULL,
    state character varying(10) NOT NULL,
    accepted_on date,
    addressed_on date,
    closed_on date,
    rejected_on date,
    rejected_because text NOT NULL,
    closing_note text NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    agenda_item_id bigint,
    closing_entry_id bigint,
    closing_reading_id bigint,
    owner_institution_id bigint,
    owner_seat_id bigint,
    section_id bigint,
    CONSTRAINT finding_accepted_has_day CHECK ((((state)::text = ANY ((ARRAY['identified'::character varying, 'rejected'::character varying])::text[])) OR (accepted_on IS NOT NULL))),
    CONSTRAINT finding_addressed_has_day CHECK ((((addressed_on IS NOT NULL) AND ((state)::text = ANY ((ARRAY['addressed'::character varying, 'closed'::character varying])::text[]))) OR ((NOT ((state)::text = ANY ((ARRAY['addressed'::character varying, 'closed'::character varying])::text[]))) AND (addressed_on IS NULL)))),
    CONSTRAINT finding_agenda_item_of_a_meeting CHECK (((agenda_item_id IS NULL) OR ((origin)::text = 'meeting'::text))),
    CONSTRAINT finding_closed_on_one_proof CHECK ((((((closing_entry_id IS NOT NULL) AND (closing_reading_id IS NULL)) OR ((closing_entry_id IS NULL) AND (closing_reading_id IS NOT NULL))) AND (closed_on IS NOT NULL) AND ((state)::text = 'closed'::text)) OR ((NOT ((state)::text = 'closed'::text)) AND (closed_on IS NULL) AND (closing_entry_id IS NULL) AND (closing_reading_id IS NULL)))),
    CONSTRAINT finding_one_owner CHECK (((owner_seat_id IS NULL) OR (owner_institution_id IS NULL))),
    CONSTRAINT finding_rejected_with_reason CHECK ((((NOT (rejected_because = ''::text)) AND (rejected_on IS NOT NULL) AND ((state)::text = 'rejected'::text)) OR ((NOT ((state)::text = 'rejected'::text)) AND (rejected_because = ''::text) AND (rejected_on IS NULL)))),
    CONSTRAINT finding_says_its_source CHECK (((agenda_item_id IS NOT NULL) OR (NOT ((source_text)::text = ''::text)))),
    CONSTRAINT market_finding_number_check CHECK ((number >= 0)),
    CONSTRAINT market_finding_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE market_finding ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_finding_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_findingplan (
    id bigint NOT NULL,
    note character varying(300) NOT NULL,
    linked_on date NOT NULL,
    finding_id bigint NOT NULL,
    plan_id bigint NOT NULL,
    is_inherited boolean
);
ALTER TABLE market_findingplan ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_findingplan_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_historicalfinding (
    id bigint NOT NULL,
    number integer NOT NULL,
    kind character varying(11) NOT NULL,
    severity character varying(6) NOT NULL,
    title character varying(200) NOT NULL,
    title_en character varying(200) NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    identified_on date NOT NULL,
    origin character varying(7) NOT NULL,
    source_text character varying(300) NOT NULL,
    source_text_en character varying(300) NOT NULL,
    state character varying(10) NOT NULL,
    accepted_on date,
    addressed_on date,
    closed_on date,
    rejected_on date,
    rejected_because text NOT NULL,
    closing_note text NOT NULL,
    is_sample boolean NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    agenda_item_id bigint,
    closing_entry_id bigint,
    closing_reading_id bigint,
    history_user_id bigint,
    owner_institution_id bigint,
    owner_seat_id bigint,
    section_id bigint,
    CONSTRAINT market_historicalfinding_number_check CHECK ((number >= 0))
);
ALTER TABLE market_historicalfinding ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_historicalfinding_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_need (
    id bigint NOT NULL,
    number integer NOT NULL,
    title character varying(160) NOT NULL,
    title_en character varying(160) NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    band character varying(9) NOT NULL,
    city character varying(60) NOT NULL,
    place character varying(200) NOT NULL,
    contact text NOT NULL,
    deadline timestamp with time zone NOT NULL,
    state character varying(9) NOT NULL,
    opened_at timestamp with time zone,
    told_up_to bigint NOT NULL,
    told_at timestamp with time zone,
    outcome character varying(9) NOT NULL,
    why text NOT NULL,
    amount bigint,
    supplier_place character varying(80) NOT NULL,
    decided_on date,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    case_id bigint,
    file_id uuid,
    institution_id bigint NOT NULL,
    posted_by_id bigint NOT NULL,
    buyer_name character varying(160) DEFAULT ''::character varying NOT NULL,
    notice_url character varying(200) DEFAULT ''::character varying NOT NULL,
    setad_number character varying(40),
    place_en character varying(200) DEFAULT ''::character varying NOT NULL,
    questions_until date,
    CONSTRAINT market_need_amount_check CHECK ((amount >= 0)),
    CONSTRAINT market_need_number_check CHECK ((number >= 0)),
    CONSTRAINT market_need_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT market_need_told_up_to_check CHECK ((told_up_to >= 0)),
    CONSTRAINT need_deadline_after_opening CHECK (((opened_at IS NULL) OR (deadline > opened_at))),
    CONSTRAINT need_decided_with_outcome_and_reason CHECK ((((decided_on IS NOT NULL) AND ((state)::text = 'decided'::text) AND (NOT ((outcome)::text = ''::text)) AND (NOT (why = ''::text))) OR ((NOT ((state)::text = 'decided'::text)) AND (decided_on IS NULL) AND ((outcome)::text = ''::text)))),
    CONSTRAINT need_public_since_a_moment CHECK (((NOT ((state)::text = ANY ((ARRAY['open'::character varying, 'closed'::character varying, 'decided'::character varying])::text[]))) OR (opened_at IS NOT NULL))),
    CONSTRAINT need_withdrawn_with_reason CHECK (((NOT ((state)::text = 'withdrawn'::text)) OR (opened_at IS NULL) OR (NOT (why = ''::text))))
);
CREATE TABLE market_need_capabilities (
    id bigint NOT NULL,
    need_id bigint NOT NULL,
    capability_id bigint NOT NULL
);
ALTER TABLE market_need_capabilities ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_need_capabilities_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE market_need ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_need_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_need_sections (
    id bigint NOT NULL,
    need_id bigint NOT NULL,
    section_id bigint NOT NULL
);
ALTER TABLE market_need_sections ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_need_sections_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_needaddendum (
    id bigint NOT NULL,
    text text NOT NULL,
    deadline timestamp with time zone,
    written_at timestamp with time zone NOT NULL,
    need_id bigint NOT NULL,
    written_by_id bigint NOT NULL,
    corrections jsonb,
    CONSTRAINT needaddendum_not_empty CHECK (((NOT (text = ''::text)) OR (deadline IS NOT NULL) OR (corrections IS NOT NULL)))
);
ALTER TABLE market_needaddendum ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_needaddendum_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_needanswer (
    id bigint NOT NULL,
    text text NOT NULL,
    price bigint,
    filed_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    state character varying(10) NOT NULL,
    row_version integer NOT NULL,
    file_id uuid,
    filed_by_id bigint NOT NULL,
    firm_id bigint NOT NULL,
    need_id bigint NOT NULL,
    former_member boolean DEFAULT false NOT NULL,
    CONSTRAINT market_needanswer_price_check CHECK ((price >= 0)),
    CONSTRAINT market_needanswer_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT needanswer_price_above_0 CHECK (((price IS NULL) OR (price >= 1)))
);
ALTER TABLE market_needanswer ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_needanswer_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_needletters (
    id bigint NOT NULL,
    is_on boolean NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    changed_by_id bigint,
    firm_id bigint NOT NULL
);
ALTER TABLE market_needletters ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_needletters_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_needquestion (
    id bigint NOT NULL,
    text text NOT NULL,
    asked_at timestamp with time zone NOT NULL,
    answer text NOT NULL,
    answered_at timestamp with time zone,
    answered_by_id bigint,
    asked_by_id bigint NOT NULL,
    firm_id bigint NOT NULL,
    need_id bigint NOT NULL,
    CONSTRAINT needquestion_answered_in_words CHECK ((((answer = ''::text) AND (answered_at IS NULL)) OR ((answered_at IS NOT NULL) AND (NOT (answer = ''::text))))),
    CONSTRAINT needquestion_asks_something CHECK ((NOT (text = ''::text)))
);
ALTER TABLE market_needquestion ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_needquestion_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_procurementcase (
    id bigint NOT NULL,
    code character varying(9) NOT NULL,
    filed_at timestamp with time zone NOT NULL,
    firm_agrees boolean NOT NULL,
    buyer_name character varying(160) NOT NULL,
    need_number character varying(40),
    decided_on date NOT NULL,
    amount bigint NOT NULL,
    winner character varying(14) NOT NULL,
    claimed_supply character varying(7) NOT NULL,
    text text NOT NULL,
    state character varying(9) NOT NULL,
    checked_supply character varying(7) NOT NULL,
    able_members smallint,
    checked_at timestamp with time zone,
    note text NOT NULL,
    decided_at timestamp with time zone,
    rejected_because text NOT NULL,
    names_buyer boolean NOT NULL,
    names_firm boolean NOT NULL,
    released_at timestamp with time zone,
    batch integer,
    filer_key character varying(20) NOT NULL,
    buyer_key character varying(170) NOT NULL,
    quarter smallint NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    buyer_id bigint,
    category_id bigint NOT NULL,
    checked_by_id bigint,
    decided_by_id bigint,
    filed_by_id bigint NOT NULL,
    firm_id bigint,
    institution_id bigint,
    released_by_id bigint,
    branch_id bigint NOT NULL,
    amount_withheld boolean DEFAULT false NOT NULL,
    CONSTRAINT case_amount_above_0 CHECK (((amount >= 1) AND (amount <= '100000000000000'::bigint))),
    CONSTRAINT case_checked_has_what_was_found CHECK ((((checked_at IS NULL) AND ((checked_supply)::text = ''::text) AND ((state)::text = 'submitted'::text)) OR ((NOT ((state)::text = 'submitted'::text)) AND (checked_at IS NOT NULL) AND (NOT ((checked_supply)::text = ''::text))))),
    CONSTRAINT case_decided_has_moment CHECK ((((decided_at IS NULL) AND ((state)::text = ANY ((ARRAY['submitted'::character varying, 'checked'::character varying])::text[]))) OR ((decided_at IS NOT NULL) AND ((state)::text = ANY ((ARRAY['counted'::character varying, 'rejected'::character varying])::text[]))))),
    CONSTRAINT case_firm_named_only_if_it_agrees CHECK (((NOT names_firm) OR ((firm_id IS NOT NULL) AND firm_agrees))),
    CONSTRAINT case_named_only_when_counted_and_released CHECK ((((NOT names_buyer) AND (NOT names_firm)) OR ((released_at IS NOT NULL) AND ((state)::text = 'counted'::text)))),
    CONSTRAINT case_one_filer CHECK (((firm_id IS NULL) OR (institution_id IS NULL))),
    CONSTRAINT case_published_only_when_counted CHECK (((batch IS NULL) OR ((state)::text = 'counted'::text))),
    CONSTRAINT case_rejected_with_reason CHECK (((((state)::text = 'rejected'::text) AND (NOT (rejected_because = ''::text))) OR ((NOT ((state)::text = 'rejected'::text)) AND (rejected_because = ''::text)))),
    CONSTRAINT case_supply_names_how_many CHECK (((NOT ((checked_supply)::text = 'yes'::text)) OR ((able_members >= 1) AND (able_members IS NOT NULL)))),
    CONSTRAINT market_procurementcase_able_members_check CHECK ((able_members >= 0)),
    CONSTRAINT market_procurementcase_batch_check CHECK ((batch >= 0)),
    CONSTRAINT market_procurementcase_quarter_check CHECK ((quarter >= 0)),
    CONSTRAINT market_procurementcase_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE market_procurementcase ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_procurementcase_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE market_procurementcase_reasons (
    id bigint NOT NULL,
    procurementcase_id bigint NOT NULL,
    casereason_id bigint NOT NULL
);
ALTER TABLE market_procurementcase_reasons ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME market_procurementcase_reasons_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_approvaljob (
    id bigint NOT NULL,
    state character varying(7) NOT NULL,
    done integer NOT NULL,
    total integer NOT NULL,
    problem text NOT NULL,
    language character varying(2) NOT NULL,
    at timestamp with time zone NOT NULL,
    claimed_at timestamp with time zone,
    ended_at timestamp with time zone,
    channel character varying(16) NOT NULL,
    joined_on date,
    invites boolean NOT NULL,
    invited integer NOT NULL,
    by_id bigint NOT NULL,
    source_id uuid NOT NULL,
    CONSTRAINT members_approvaljob_done_check CHECK ((done >= 0)),
    CONSTRAINT members_approvaljob_invited_check CHECK ((invited >= 0)),
    CONSTRAINT members_approvaljob_total_check CHECK ((total >= 0))
);
ALTER TABLE members_approvaljob ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_approvaljob_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_capability (
    id bigint NOT NULL,
    key character varying(60) NOT NULL,
    name character varying(120) NOT NULL,
    name_en character varying(120) NOT NULL,
    "order" smallint NOT NULL,
    sort_text character varying(300) NOT NULL,
    parent_id bigint,
    other_words character varying(300) DEFAULT ''::character varying NOT NULL,
    section_id bigint,
    CONSTRAINT capability_not_its_own_parent CHECK (((parent_id IS NULL) OR (NOT ((parent_id = id) AND (parent_id IS NOT NULL))))),
    CONSTRAINT members_capability_order_check CHECK (("order" >= 0))
);
ALTER TABLE members_capability ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_capability_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_directorycell (
    id bigint NOT NULL,
    section integer NOT NULL,
    capability integer NOT NULL,
    city character varying(60) NOT NULL,
    size character varying(6) NOT NULL,
    count integer NOT NULL,
    CONSTRAINT members_directorycell_capability_check CHECK ((capability >= 0)),
    CONSTRAINT members_directorycell_section_check CHECK ((section >= 0))
);
ALTER TABLE members_directorycell ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_directorycell_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_directoryentry (
    firm_id bigint NOT NULL,
    slug character varying(80) NOT NULL,
    name character varying(160) NOT NULL,
    name_en character varying(160) NOT NULL,
    city character varying(60) NOT NULL,
    size character varying(6) NOT NULL,
    about text NOT NULL,
    about_en text NOT NULL,
    website character varying(200) NOT NULL,
    member_since date,
    is_stale boolean NOT NULL,
    is_sample boolean NOT NULL,
    name_key character varying(330) NOT NULL,
    search_text text NOT NULL,
    sort_text character varying(300) NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    capability_keys jsonb NOT NULL,
    search_order character varying(300) NOT NULL,
    section_keys jsonb NOT NULL,
    public_phone character varying(30) DEFAULT ''::character varying NOT NULL,
    logo_id uuid,
    sort_text_en character varying(300) DEFAULT ''::character varying NOT NULL
);
ALTER TABLE ONLY members_directoryentry ALTER COLUMN name_key SET STATISTICS 1000;
ALTER TABLE ONLY members_directoryentry ALTER COLUMN search_text SET STATISTICS 1000;
CREATE TABLE members_directoryentry_capabilities (
    id bigint NOT NULL,
    directoryentry_id bigint NOT NULL,
    capability_id bigint NOT NULL
);
ALTER TABLE members_directoryentry_capabilities ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_directoryentry_capabilities_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_directoryentry_sections (
    id bigint NOT NULL,
    directoryentry_id bigint NOT NULL,
    section_id bigint NOT NULL
);
ALTER TABLE members_directoryentry_sections ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_directoryentry_sections_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_enquiry (
    id bigint NOT NULL,
    name character varying(120) NOT NULL,
    contact character varying(254) NOT NULL,
    text text NOT NULL,
    written_at timestamp with time zone NOT NULL,
    is_sample boolean NOT NULL,
    firm_id bigint NOT NULL,
    answered_at timestamp with time zone
);
ALTER TABLE members_enquiry ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_enquiry_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_enquiryreply (
    id bigint NOT NULL,
    text text NOT NULL,
    written_at timestamp with time zone NOT NULL,
    by_id bigint,
    enquiry_id bigint NOT NULL
);
ALTER TABLE members_enquiryreply ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_enquiryreply_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_exportjob (
    id uuid NOT NULL,
    kind character varying(20) NOT NULL,
    query character varying(2000) NOT NULL,
    title character varying(200) NOT NULL,
    ending character varying(4) NOT NULL,
    state character varying(7) NOT NULL,
    done integer NOT NULL,
    total integer NOT NULL,
    problem text NOT NULL,
    language character varying(2) NOT NULL,
    at timestamp with time zone NOT NULL,
    claimed_at timestamp with time zone,
    ended_at timestamp with time zone,
    by_id bigint NOT NULL,
    file_id uuid,
    CONSTRAINT members_exportjob_done_check CHECK ((done >= 0)),
    CONSTRAINT members_exportjob_total_check CHECK ((total >= 0))
);
CREATE TABLE members_firm (
    id bigint NOT NULL,
    name character varying(160) NOT NULL,
    name_en character varying(160) NOT NULL,
    slug character varying(80) NOT NULL,
    tracking_code character varying(14) NOT NULL,
    legal_kind character varying(8) NOT NULL,
    national_id character varying(11),
    licence_number character varying(20),
    guild character varying(120) NOT NULL,
    founded smallint,
    city character varying(60) NOT NULL,
    address text NOT NULL,
    postal_code character varying(10),
    size character varying(6) NOT NULL,
    about text NOT NULL,
    about_en text NOT NULL,
    website character varying(200) NOT NULL,
    contact_person character varying(120) NOT NULL,
    contact_email character varying(254) NOT NULL,
    contact_phone character varying(30) NOT NULL,
    is_listed boolean NOT NULL,
    shows_sections boolean NOT NULL,
    shows_capabilities boolean NOT NULL,
    shows_city boolean NOT NULL,
    shows_size boolean NOT NULL,
    shows_about boolean NOT NULL,
    shows_website boolean NOT NULL,
    state character varying(16) NOT NULL,
    round smallint NOT NULL,
    applied_at timestamp with time zone,
    active_since date,
    confirmed_until date,
    language character varying(2) NOT NULL,
    match_key character varying(160) NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    sort_text character varying(300) NOT NULL,
    wants_requests boolean,
    public_phone character varying(30) DEFAULT ''::character varying NOT NULL,
    shows_phone boolean DEFAULT false NOT NULL,
    match_key_en character varying(160) DEFAULT ''::character varying NOT NULL,
    merged_into_id bigint,
    rejoined_on date,
    logo_id uuid,
    left_on date,
    declined_consents jsonb,
    doubted_consents jsonb,
    CONSTRAINT firm_active_since_a_day CHECK (((NOT ((state)::text = 'active'::text)) OR (active_since IS NOT NULL))),
    CONSTRAINT members_firm_founded_check CHECK ((founded >= 0)),
    CONSTRAINT members_firm_round_check CHECK ((round >= 0)),
    CONSTRAINT members_firm_row_version_check CHECK ((row_version >= 0))
);
CREATE TABLE members_firm_capabilities (
    id bigint NOT NULL,
    firm_id bigint NOT NULL,
    capability_id bigint NOT NULL
);
ALTER TABLE members_firm_capabilities ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_firm_capabilities_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE members_firm ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_firm_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_firm_sections (
    id bigint NOT NULL,
    firm_id bigint NOT NULL,
    section_id bigint NOT NULL
);
ALTER TABLE members_firm_sections ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_firm_sections_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_firmchange (
    id bigint NOT NULL,
    before jsonb NOT NULL,
    after jsonb NOT NULL,
    reason text NOT NULL,
    state character varying(9) NOT NULL,
    asked_at timestamp with time zone NOT NULL,
    decided_at timestamp with time zone,
    message text NOT NULL,
    asked_by_id bigint NOT NULL,
    decided_by_id bigint,
    firm_id bigint NOT NULL
);
ALTER TABLE members_firmchange ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_firmchange_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_firmdocument (
    id bigint NOT NULL,
    kind character varying(12) NOT NULL,
    added_at timestamp with time zone NOT NULL,
    removed_at timestamp with time zone,
    added_by_id bigint,
    file_id uuid NOT NULL,
    firm_id bigint,
    draft_id uuid
);
ALTER TABLE members_firmdocument ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_firmdocument_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_firmreturn (
    id bigint NOT NULL,
    staff integer NOT NULL,
    women integer NOT NULL,
    graduates integer NOT NULL,
    sales_band character varying(30) NOT NULL,
    exports bigint NOT NULL,
    local_sales bigint NOT NULL,
    filed_at timestamp with time zone NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    filed_by_id bigint,
    firm_id bigint NOT NULL,
    year_id bigint NOT NULL,
    cell character varying NOT NULL,
    channel character varying(9) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT firmreturn_graduates_within_staff CHECK ((graduates <= staff)),
    CONSTRAINT firmreturn_women_within_staff CHECK ((women <= staff)),
    CONSTRAINT members_firmreturn_exports_check CHECK ((exports >= 0)),
    CONSTRAINT members_firmreturn_graduates_check CHECK ((graduates >= 0)),
    CONSTRAINT members_firmreturn_local_sales_check CHECK ((local_sales >= 0)),
    CONSTRAINT members_firmreturn_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT members_firmreturn_staff_check CHECK ((staff >= 0)),
    CONSTRAINT members_firmreturn_women_check CHECK ((women >= 0))
);
ALTER TABLE members_firmreturn ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_firmreturn_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_firmreview (
    id bigint NOT NULL,
    round smallint NOT NULL,
    act character varying(16) NOT NULL,
    reasons jsonb NOT NULL,
    message text NOT NULL,
    note text NOT NULL,
    checklist jsonb NOT NULL,
    at timestamp with time zone NOT NULL,
    by_id bigint,
    firm_id bigint NOT NULL,
    effective_on date,
    CONSTRAINT members_firmreview_round_check CHECK ((round >= 0))
);
ALTER TABLE members_firmreview ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_firmreview_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_historicalfirm (
    id bigint NOT NULL,
    name character varying(160) NOT NULL,
    name_en character varying(160) NOT NULL,
    slug character varying(80) NOT NULL,
    tracking_code character varying(14) NOT NULL,
    legal_kind character varying(8) NOT NULL,
    national_id character varying(11),
    licence_number character varying(20),
    guild character varying(120) NOT NULL,
    founded smallint,
    city character varying(60) NOT NULL,
    address text NOT NULL,
    postal_code character varying(10),
    size character varying(6) NOT NULL,
    about text NOT NULL,
    about_en text NOT NULL,
    website character varying(200) NOT NULL,
    contact_person character varying(120) NOT NULL,
    contact_email character varying(254) NOT NULL,
    contact_phone character varying(30) NOT NULL,
    is_listed boolean NOT NULL,
    shows_sections boolean NOT NULL,
    shows_capabilities boolean NOT NULL,
    shows_city boolean NOT NULL,
    shows_size boolean NOT NULL,
    shows_about boolean NOT NULL,
    shows_website boolean NOT NULL,
    state character varying(16) NOT NULL,
    round smallint NOT NULL,
    applied_at timestamp with time zone,
    active_since date,
    confirmed_until date,
    language character varying(2) NOT NULL,
    match_key character varying(160) NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    sort_text character varying(300) NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    history_user_id bigint,
    wants_requests boolean,
    public_phone character varying(30) DEFAULT ''::character varying NOT NULL,
    shows_phone boolean DEFAULT false NOT NULL,
    match_key_en character varying(160) DEFAULT ''::character varying NOT NULL,
    merged_into_id bigint,
    rejoined_on date,
    logo_id uuid,
    left_on date,
    declined_consents jsonb,
    doubted_consents jsonb,
    CONSTRAINT members_historicalfirm_founded_check CHECK ((founded >= 0)),
    CONSTRAINT members_historicalfirm_round_check CHECK ((round >= 0)),
    CONSTRAINT members_historicalfirm_row_version_check CHECK ((row_version >= 0))
);
CREATE TABLE members_historicalfirm_capabilities (
    id bigint NOT NULL,
    m2m_history_id integer NOT NULL,
    capability_id bigint,
    firm_id bigint,
    history_id integer NOT NULL
);
ALTER TABLE members_historicalfirm_capabilities ALTER COLUMN m2m_history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_historicalfirm_capabilities_m2m_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE members_historicalfirm ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_historicalfirm_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_historicalfirm_sections (
    id bigint NOT NULL,
    m2m_history_id integer NOT NULL,
    firm_id bigint,
    history_id integer NOT NULL,
    section_id bigint
);
ALTER TABLE members_historicalfirm_sections ALTER COLUMN m2m_history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_historicalfirm_sections_m2m_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_historicalfirmreturn (
    id bigint NOT NULL,
    staff integer NOT NULL,
    women integer NOT NULL,
    graduates integer NOT NULL,
    sales_band character varying(30) NOT NULL,
    exports bigint NOT NULL,
    local_sales bigint NOT NULL,
    filed_at timestamp with time zone NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    filed_by_id bigint,
    firm_id bigint,
    history_user_id bigint,
    year_id bigint,
    cell character varying NOT NULL,
    channel character varying(9) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT members_historicalfirmreturn_exports_check CHECK ((exports >= 0)),
    CONSTRAINT members_historicalfirmreturn_graduates_check CHECK ((graduates >= 0)),
    CONSTRAINT members_historicalfirmreturn_local_sales_check CHECK ((local_sales >= 0)),
    CONSTRAINT members_historicalfirmreturn_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT members_historicalfirmreturn_staff_check CHECK ((staff >= 0)),
    CONSTRAINT members_historicalfirmreturn_women_check CHECK ((women >= 0))
);
ALTER TABLE members_historicalfirmreturn ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_historicalfirmreturn_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_importjob (
    id uuid NOT NULL,
    state character varying(8) NOT NULL,
    done integer NOT NULL,
    total integer NOT NULL,
    counts jsonb NOT NULL,
    problems jsonb NOT NULL,
    preview jsonb NOT NULL,
    language character varying(2) NOT NULL,
    at timestamp with time zone NOT NULL,
    claimed_at timestamp with time zone,
    ended_at timestamp with time zone,
    by_id bigint NOT NULL,
    file_id uuid,
    answers jsonb,
    findings jsonb,
    CONSTRAINT importjob_ended_at_a_time CHECK (((NOT ((state)::text = ANY ((ARRAY['done'::character varying, 'dropped'::character varying])::text[]))) OR (ended_at IS NOT NULL))),
    CONSTRAINT members_importjob_done_check CHECK ((done >= 0)),
    CONSTRAINT members_importjob_total_check CHECK ((total >= 0))
);
CREATE TABLE members_jointaction (
    id bigint NOT NULL,
    done_on date NOT NULL,
    title character varying(200) NOT NULL,
    title_en character varying(200) NOT NULL,
    result text NOT NULL,
    network_id bigint,
    amount bigint,
    is_sample boolean DEFAULT false NOT NULL,
    row_version integer DEFAULT 0 NOT NULL,
    CONSTRAINT members_jointaction_amount_check CHECK ((amount >= 0)),
    CONSTRAINT members_jointaction_row_version_check CHECK ((row_version >= 0))
);
CREATE TABLE members_jointaction_firms (
    id bigint NOT NULL,
    jointaction_id bigint NOT NULL,
    firm_id bigint NOT NULL
);
ALTER TABLE members_jointaction_firms ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_jointaction_firms_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE members_jointaction ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_jointaction_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_membershipgap (
    id bigint NOT NULL,
    left_on date NOT NULL,
    rejoined_on date NOT NULL,
    firm_id bigint NOT NULL,
    CONSTRAINT membershipgap_left_before_rejoined CHECK ((rejoined_on >= left_on))
);
ALTER TABLE members_membershipgap ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_membershipgap_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_network (
    id bigint NOT NULL,
    key character varying(60) NOT NULL,
    kind character varying(9) NOT NULL,
    name character varying(160) NOT NULL,
    name_en character varying(160) NOT NULL,
    legal_form character varying(12) NOT NULL,
    purpose text NOT NULL,
    purpose_en text NOT NULL,
    founded_on date,
    dissolved_on date,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    sort_text character varying(300) NOT NULL,
    part_of_id bigint,
    CONSTRAINT members_network_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT network_founded_before_dissolved CHECK (((dissolved_on IS NULL) OR (founded_on IS NULL) OR (dissolved_on >= founded_on))),
    CONSTRAINT network_inclusive_is_part_of_none CHECK ((((kind)::text = 'business'::text) OR (part_of_id IS NULL)))
);
ALTER TABLE members_network ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_network_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_networkmember (
    id bigint NOT NULL,
    joined_on date NOT NULL,
    left_on date,
    firm_id bigint NOT NULL,
    network_id bigint NOT NULL,
    CONSTRAINT networkmember_joined_before_left CHECK (((left_on IS NULL) OR (left_on >= joined_on)))
);
ALTER TABLE members_networkmember ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_networkmember_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_publishedreturn (
    id bigint NOT NULL,
    cell character varying NOT NULL,
    amounts jsonb NOT NULL,
    first integer NOT NULL,
    until integer,
    firm_id bigint NOT NULL,
    round_id bigint NOT NULL,
    CONSTRAINT members_publishedreturn_first_check CHECK ((first >= 0)),
    CONSTRAINT members_publishedreturn_until_check CHECK ((until >= 0))
);
ALTER TABLE members_publishedreturn ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_publishedreturn_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_registrationdraft (
    id uuid NOT NULL,
    contact character varying(254) NOT NULL,
    code_hash character varying(128) NOT NULL,
    code_sent_at timestamp with time zone,
    code_tries smallint NOT NULL,
    confirmed_at timestamp with time zone,
    payload jsonb NOT NULL,
    language character varying(2) NOT NULL,
    row_version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    touched_at timestamp with time zone NOT NULL,
    sent_at timestamp with time zone,
    firm_id bigint,
    CONSTRAINT members_registrationdraft_code_tries_check CHECK ((code_tries >= 0)),
    CONSTRAINT members_registrationdraft_row_version_check CHECK ((row_version >= 0))
);
CREATE TABLE members_representative (
    id bigint NOT NULL,
    "position" character varying(80) NOT NULL,
    joined_at timestamp with time zone NOT NULL,
    left_at timestamp with time zone,
    firm_id bigint NOT NULL,
    user_id bigint NOT NULL,
    muted_topics jsonb DEFAULT '[]'::jsonb NOT NULL,
    removal_reason text DEFAULT ''::text NOT NULL,
    removed_by_id bigint
);
ALTER TABLE members_representative ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_representative_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_representativeinvitation (
    id bigint NOT NULL,
    contact character varying(254) NOT NULL,
    invited_at timestamp with time zone NOT NULL,
    expires_at timestamp with time zone NOT NULL,
    used_at timestamp with time zone,
    firm_id bigint NOT NULL,
    invited_by_id bigint NOT NULL
);
ALTER TABLE members_representativeinvitation ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_representativeinvitation_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_returnround (
    id bigint NOT NULL,
    opened_on date NOT NULL,
    due_on date NOT NULL,
    closed_on date,
    is_sample boolean NOT NULL,
    opened_by_id bigint,
    year_id bigint NOT NULL,
    asked integer,
    sections jsonb NOT NULL,
    sums jsonb NOT NULL,
    growth jsonb NOT NULL,
    published jsonb DEFAULT '{}'::jsonb NOT NULL,
    sales_growth jsonb,
    verdict jsonb DEFAULT '{}'::jsonb NOT NULL,
    warned_on date,
    is_verdict_whole boolean DEFAULT false NOT NULL,
    jobs_withdrawn_on date,
    sales_withdrawn_on date,
    CONSTRAINT members_returnround_asked_check CHECK ((asked >= 0)),
    CONSTRAINT returnround_due_after_opening CHECK ((due_on >= opened_on))
);
ALTER TABLE members_returnround ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_returnround_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_reviewreason (
    id bigint NOT NULL,
    key character varying(60) NOT NULL,
    use character varying(6) NOT NULL,
    title character varying(120) NOT NULL,
    title_en character varying(120) NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    is_in_use boolean NOT NULL
);
ALTER TABLE members_reviewreason ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_reviewreason_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE members_verdictballot (
    id bigint NOT NULL,
    pending jsonb NOT NULL,
    counted jsonb NOT NULL,
    firm_id bigint NOT NULL,
    round_id bigint NOT NULL
);
ALTER TABLE members_verdictballot ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME members_verdictballot_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE mfa_authenticator (
    id bigint NOT NULL,
    type character varying(20) NOT NULL,
    data jsonb NOT NULL,
    user_id bigint NOT NULL,
    created_at timestamp with time zone NOT NULL,
    last_used_at timestamp with time zone
);
ALTER TABLE mfa_authenticator ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME mfa_authenticator_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE notices_follow (
    id bigint NOT NULL,
    topic character varying(100) NOT NULL,
    told_until timestamp with time zone NOT NULL,
    follower_id uuid NOT NULL,
    begun_at timestamp with time zone,
    CONSTRAINT follow_of_something CHECK ((NOT ((topic)::text = ''::text)))
);
ALTER TABLE notices_follow ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME notices_follow_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE notices_follower (
    contact character varying(254) NOT NULL,
    code_hash character varying(128) NOT NULL,
    code_sent_at timestamp with time zone,
    code_tries smallint NOT NULL,
    confirmed_at timestamp with time zone,
    id uuid NOT NULL,
    language character varying(2) NOT NULL,
    next_at timestamp with time zone NOT NULL,
    begun_at timestamp with time zone NOT NULL,
    CONSTRAINT notices_follower_code_tries_check CHECK ((code_tries >= 0))
);
CREATE TABLE notices_notice (
    id bigint NOT NULL,
    title character varying(120) NOT NULL,
    title_en character varying(120) NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    website character varying(200) NOT NULL,
    held_on date,
    starts_at time without time zone,
    ends_at time without time zone,
    place character varying(200) NOT NULL,
    place_en character varying(200) NOT NULL,
    last_day date,
    others_came smallint NOT NULL,
    state character varying(9) NOT NULL,
    why text NOT NULL,
    sent_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    told_up_to bigint NOT NULL,
    told integer NOT NULL,
    told_at timestamp with time zone,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    by_id bigint NOT NULL,
    capability_id bigint,
    from_network_id bigint,
    institution_id bigint,
    section_id bigint,
    to_network_id bigint,
    bought character varying(300) DEFAULT ''::character varying NOT NULL,
    bought_on date,
    from_firm_id bigint,
    price bigint,
    unit character varying(40) DEFAULT ''::character varying NOT NULL,
    corrected character varying(200) DEFAULT ''::character varying NOT NULL,
    is_paused boolean DEFAULT false NOT NULL,
    plan_id bigint,
    is_retrospective boolean DEFAULT false NOT NULL,
    CONSTRAINT notice_bought_in_a_network CHECK ((((unit)::text = ''::text) OR ((held_on IS NULL) AND (institution_id IS NULL) AND (last_day IS NOT NULL) AND (to_network_id IS NOT NULL)))),
    CONSTRAINT notice_bought_on_a_day CHECK (((((bought)::text = ''::text) AND (bought_on IS NULL) AND (price IS NULL)) OR ((bought_on IS NOT NULL) AND (NOT ((bought)::text = ''::text)) AND (NOT ((unit)::text = ''::text))))),
    CONSTRAINT notice_cancelled_with_reason CHECK (((NOT ((state)::text = 'cancelled'::text)) OR (NOT (why = ''::text)))),
    CONSTRAINT notice_ends_after_start CHECK (((ends_at IS NULL) OR ((ends_at > starts_at) AND (starts_at IS NOT NULL)))),
    CONSTRAINT notice_firm_asks_to_buy CHECK (((from_firm_id IS NULL) OR ((from_network_id IS NULL) AND (institution_id IS NULL) AND (NOT ((unit)::text = ''::text))))),
    CONSTRAINT notice_in_one_name CHECK (((institution_id IS NULL) OR (from_network_id IS NULL))),
    CONSTRAINT notice_to_one_circle CHECK ((((capability_id IS NULL) AND (section_id IS NULL)) OR ((section_id IS NULL) AND (to_network_id IS NULL)) OR ((capability_id IS NULL) AND (to_network_id IS NULL)))),
    CONSTRAINT notices_notice_others_came_check CHECK ((others_came >= 0)),
    CONSTRAINT notices_notice_price_check CHECK ((price >= 0)),
    CONSTRAINT notices_notice_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT notices_notice_told_check CHECK ((told >= 0)),
    CONSTRAINT notices_notice_told_up_to_check CHECK ((told_up_to >= 0))
);
ALTER TABLE notices_notice ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME notices_notice_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE notices_noticereply (
    id bigint NOT NULL,
    is_coming boolean NOT NULL,
    people smallint NOT NULL,
    names character varying(200) NOT NULL,
    answered_at timestamp with time zone NOT NULL,
    came smallint,
    firm_id bigint NOT NULL,
    notice_id bigint NOT NULL,
    amount numeric(12,2),
    by_id bigint,
    is_left_out boolean DEFAULT false NOT NULL,
    CONSTRAINT noticereply_amount_above_0 CHECK (((amount IS NULL) OR ((amount > (0)::numeric) AND is_coming))),
    CONSTRAINT notices_noticereply_came_check CHECK ((came >= 0)),
    CONSTRAINT notices_noticereply_people_check CHECK ((people >= 0))
);
ALTER TABLE notices_noticereply ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME notices_noticereply_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE notices_noticestop (
    id bigint NOT NULL,
    since timestamp with time zone NOT NULL,
    firm_id bigint NOT NULL
);
ALTER TABLE notices_noticestop ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME notices_noticestop_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE post_channelstate (
    id bigint NOT NULL,
    channel character varying(4) NOT NULL,
    faults integer NOT NULL,
    failures integer NOT NULL,
    failing_since timestamp with time zone,
    last_failed_at timestamp with time zone,
    recipients jsonb,
    CONSTRAINT post_channelstate_failures_check CHECK ((failures >= 0)),
    CONSTRAINT post_channelstate_faults_check CHECK ((faults >= 0))
);
ALTER TABLE post_channelstate ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME post_channelstate_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE post_message (
    id bigint NOT NULL,
    key character varying(120) NOT NULL,
    channel character varying(4) NOT NULL,
    "to" character varying(254) NOT NULL,
    subject character varying(200) NOT NULL,
    body text NOT NULL,
    language character varying(2) NOT NULL,
    state character varying(8) NOT NULL,
    attempts smallint NOT NULL,
    next_try_at timestamp with time zone NOT NULL,
    last_error text NOT NULL,
    created_at timestamp with time zone NOT NULL,
    sent_at timestamp with time zone,
    attachment text NOT NULL,
    attachment_name character varying(120) NOT NULL,
    attachment_type character varying(100) NOT NULL,
    secret_until timestamp with time zone,
    by_day boolean NOT NULL,
    sent_as character varying(32) NOT NULL,
    arrived_at timestamp with time zone,
    ask_at timestamp with time zone,
    kind character varying(20) NOT NULL,
    provider_id character varying(100) NOT NULL,
    variables jsonb,
    stop_url text DEFAULT ''::text NOT NULL,
    is_bulk boolean DEFAULT false NOT NULL,
    about character varying(120) DEFAULT ''::character varying NOT NULL,
    author_id bigint,
    author_address character varying(254) DEFAULT ''::character varying NOT NULL,
    drop_reason character varying(20) DEFAULT ''::character varying NOT NULL,
    facts jsonb,
    is_in_transit boolean DEFAULT false NOT NULL,
    kind_name character varying(60) DEFAULT ''::character varying NOT NULL,
    owner_id bigint,
    reply_to character varying(254) DEFAULT ''::character varying NOT NULL,
    is_bad_address boolean DEFAULT false NOT NULL,
    CONSTRAINT message_secret_is_emptied CHECK (((secret_until IS NULL) OR ((state)::text = 'waiting'::text) OR (body = ''::text))),
    CONSTRAINT message_sent_has_time CHECK ((((sent_at IS NOT NULL) AND ((state)::text = 'sent'::text)) OR (NOT ((state)::text = 'sent'::text)))),
    CONSTRAINT message_variables_are_emptied CHECK (((secret_until IS NULL) OR ((state)::text = 'waiting'::text) OR (variables IS NULL))),
    CONSTRAINT post_message_attempts_check CHECK ((attempts >= 0))
);
ALTER TABLE post_message ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME post_message_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE post_setaside (
    id bigint NOT NULL,
    job character varying(120) NOT NULL,
    "row" character varying(200) NOT NULL,
    problem character varying(120) NOT NULL,
    tries integer NOT NULL,
    since timestamp with time zone NOT NULL,
    next_try_at timestamp with time zone NOT NULL,
    CONSTRAINT post_setaside_tries_check CHECK ((tries >= 0))
);
ALTER TABLE post_setaside ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME post_setaside_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE post_shortlink (
    id bigint NOT NULL,
    code_hash character varying(64) NOT NULL,
    target text NOT NULL,
    made_at timestamp with time zone NOT NULL
);
ALTER TABLE post_shortlink ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME post_shortlink_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE post_signoflife (
    id bigint NOT NULL,
    name character varying(40) NOT NULL,
    at timestamp with time zone NOT NULL,
    running_time interval DEFAULT '00:00:00'::interval NOT NULL
);
ALTER TABLE post_signoflife ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME post_signoflife_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE reach_jointactionplan (
    id bigint NOT NULL,
    action_id bigint NOT NULL,
    plan_id bigint NOT NULL
);
ALTER TABLE reach_jointactionplan ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME reach_jointactionplan_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE reach_visit (
    id bigint NOT NULL,
    visited_on date NOT NULL,
    note text NOT NULL,
    follow_up character varying(200) NOT NULL,
    follow_up_on date,
    followed_up_on date,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    firm_id bigint NOT NULL,
    plan_id bigint,
    visited_by_id bigint NOT NULL,
    kind character varying(5) DEFAULT 'visit'::character varying NOT NULL,
    CONSTRAINT reach_visit_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT visit_done_needs_follow_up CHECK (((followed_up_on IS NULL) OR (follow_up_on IS NOT NULL))),
    CONSTRAINT visit_follow_up_afterwards CHECK (((follow_up_on IS NULL) OR (follow_up_on >= visited_on)))
);
ALTER TABLE reach_visit ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME reach_visit_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE reports_newsitem (
    id bigint NOT NULL,
    title character varying(200) NOT NULL,
    title_en character varying(200) NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    date date NOT NULL,
    photo_description character varying(200) NOT NULL,
    photo_description_en character varying(200) NOT NULL,
    is_published boolean NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    meeting_id bigint,
    photo_id uuid,
    plan_id bigint,
    CONSTRAINT newsitem_one_subject CHECK (((plan_id IS NULL) OR (meeting_id IS NULL))),
    CONSTRAINT reports_newsitem_row_version_check CHECK ((row_version >= 0))
);
ALTER TABLE reports_newsitem ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME reports_newsitem_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE reports_priceindex (
    id bigint NOT NULL,
    value numeric(10,2) NOT NULL,
    source character varying(200) NOT NULL,
    source_en character varying(200) NOT NULL,
    is_sample boolean NOT NULL,
    year_id bigint NOT NULL,
    CONSTRAINT priceindex_is_positive CHECK ((value > (0)::numeric))
);
ALTER TABLE reports_priceindex ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME reports_priceindex_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE search_portalpage (
    id bigint NOT NULL,
    name character varying(80) NOT NULL,
    title character varying(120) NOT NULL,
    title_en character varying(120) NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    of_year boolean NOT NULL,
    words text NOT NULL,
    given_words text NOT NULL
);
ALTER TABLE search_portalpage ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME search_portalpage_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE search_searchentry (
    id bigint NOT NULL,
    kind character varying(11) NOT NULL,
    "row" bigint NOT NULL,
    search_text text NOT NULL,
    day date,
    digest character varying(64) NOT NULL,
    names text NOT NULL,
    CONSTRAINT search_searchentry_row_check CHECK (("row" >= 0))
);
ALTER TABLE ONLY search_searchentry ALTER COLUMN search_text SET STATISTICS 1000;
ALTER TABLE search_searchentry ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME search_searchentry_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_application (
    contact character varying(254) NOT NULL,
    code_hash character varying(128) NOT NULL,
    code_sent_at timestamp with time zone,
    code_tries smallint NOT NULL,
    confirmed_at timestamp with time zone,
    id uuid NOT NULL,
    full_name character varying(120) NOT NULL,
    text text NOT NULL,
    shows_courses boolean NOT NULL,
    language character varying(2) NOT NULL,
    created_at timestamp with time zone NOT NULL,
    sent_at timestamp with time zone,
    is_taken_on boolean NOT NULL,
    is_sample boolean NOT NULL,
    file_id uuid,
    vacancy_id bigint NOT NULL,
    addition_to_id uuid,
    CONSTRAINT trainings_application_code_tries_check CHECK ((code_tries >= 0))
);
CREATE TABLE trainings_applicationreply (
    id bigint NOT NULL,
    text text NOT NULL,
    sent_at timestamp with time zone NOT NULL,
    application_id uuid NOT NULL,
    by_id bigint NOT NULL
);
ALTER TABLE trainings_applicationreply ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_applicationreply_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_certificate (
    id bigint NOT NULL,
    code character varying(30) NOT NULL,
    payload jsonb NOT NULL,
    sha256 character varying(64) NOT NULL,
    issued_at timestamp with time zone NOT NULL,
    revoked_at timestamp with time zone,
    revoked_because text NOT NULL,
    issued_by_id bigint,
    revoked_by_id bigint,
    enrolment_id bigint NOT NULL,
    times_reinstated integer DEFAULT 0 NOT NULL,
    is_revoked_automatically boolean DEFAULT false NOT NULL,
    CONSTRAINT certificate_revoked_with_reason CHECK ((((revoked_at IS NULL) AND (revoked_because = ''::text)) OR ((revoked_at IS NOT NULL) AND (NOT (revoked_because = ''::text))))),
    CONSTRAINT trainings_certificate_times_reinstated_check CHECK ((times_reinstated >= 0))
);
ALTER TABLE trainings_certificate ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_certificate_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_certificatejob (
    id uuid NOT NULL,
    state character varying(7) NOT NULL,
    done integer NOT NULL,
    total integer NOT NULL,
    issued integer NOT NULL,
    problem text NOT NULL,
    language character varying(2) NOT NULL,
    at timestamp with time zone NOT NULL,
    claimed_at timestamp with time zone,
    ended_at timestamp with time zone,
    by_id bigint NOT NULL,
    file_id uuid,
    course_id bigint NOT NULL,
    CONSTRAINT trainings_certificatejob_done_check CHECK ((done >= 0)),
    CONSTRAINT trainings_certificatejob_issued_check CHECK ((issued >= 0)),
    CONSTRAINT trainings_certificatejob_total_check CHECK ((total >= 0))
);
CREATE TABLE trainings_course (
    id bigint NOT NULL,
    title character varying(160) NOT NULL,
    title_en character varying(160) NOT NULL,
    slug character varying(80) NOT NULL,
    kind character varying(30) NOT NULL,
    level character varying(12) NOT NULL,
    teacher character varying(120) NOT NULL,
    summary text NOT NULL,
    summary_en text NOT NULL,
    syllabus text NOT NULL,
    syllabus_en text NOT NULL,
    hours smallint NOT NULL,
    fee bigint NOT NULL,
    city character varying(60) NOT NULL,
    place character varying(200) NOT NULL,
    online_link character varying(200) NOT NULL,
    seats integer NOT NULL,
    taken integer NOT NULL,
    last_number integer NOT NULL,
    opens_on date NOT NULL,
    closes_on date NOT NULL,
    eligibility character varying(7) NOT NULL,
    firm_quota integer,
    offer_hours smallint NOT NULL,
    attendance_share smallint NOT NULL,
    state character varying(9) NOT NULL,
    starts_on date,
    ends_on date,
    opened_at timestamp with time zone,
    cancelled_because text NOT NULL,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    created_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    sort_text character varying(300) NOT NULL,
    plan_id bigint,
    provider_id bigint NOT NULL,
    asked_all_at timestamp with time zone,
    payment text NOT NULL,
    place_en character varying(200) DEFAULT ''::character varying NOT NULL,
    revised_at timestamp with time zone,
    records_fees boolean DEFAULT true NOT NULL,
    is_retrospective boolean DEFAULT false NOT NULL,
    teacher_contact character varying(254) DEFAULT ''::character varying NOT NULL,
    teacher_link_version integer DEFAULT 0 NOT NULL,
    teacher_told jsonb,
    closes_automatically boolean DEFAULT false NOT NULL,
    was_reopened boolean DEFAULT false NOT NULL,
    ended_without_attendance boolean DEFAULT false NOT NULL,
    has_only_span boolean DEFAULT false NOT NULL,
    session_minutes integer,
    CONSTRAINT course_announced_with_days CHECK ((((state)::text = 'draft'::text) OR ((ends_on IS NOT NULL) AND (starts_on IS NOT NULL)))),
    CONSTRAINT course_cancelled_with_reason CHECK (((NOT ((state)::text = 'cancelled'::text)) OR (NOT (cancelled_because = ''::text)))),
    CONSTRAINT course_has_a_place CHECK ((seats >= 1)),
    CONSTRAINT course_never_oversold CHECK ((taken <= seats)),
    CONSTRAINT course_window_in_order CHECK ((closes_on >= opens_on)),
    CONSTRAINT trainings_course_attendance_share_check CHECK ((attendance_share >= 0)),
    CONSTRAINT trainings_course_fee_check CHECK ((fee >= 0)),
    CONSTRAINT trainings_course_firm_quota_check CHECK ((firm_quota >= 0)),
    CONSTRAINT trainings_course_hours_check CHECK ((hours >= 0)),
    CONSTRAINT trainings_course_last_number_check CHECK ((last_number >= 0)),
    CONSTRAINT trainings_course_offer_hours_check CHECK ((offer_hours >= 0)),
    CONSTRAINT trainings_course_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT trainings_course_seats_check CHECK ((seats >= 0)),
    CONSTRAINT trainings_course_session_minutes_check CHECK ((session_minutes >= 0)),
    CONSTRAINT trainings_course_taken_check CHECK ((taken >= 0)),
    CONSTRAINT trainings_course_teacher_link_version_check CHECK ((teacher_link_version >= 0))
);
CREATE TABLE trainings_course_capabilities (
    id bigint NOT NULL,
    course_id bigint NOT NULL,
    capability_id bigint NOT NULL
);
ALTER TABLE trainings_course_capabilities ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_course_capabilities_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
ALTER TABLE trainings_course ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_course_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_course_sections (
    id bigint NOT NULL,
    course_id bigint NOT NULL,
    section_id bigint NOT NULL
);
ALTER TABLE trainings_course_sections ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_course_sections_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_coursefeedback (
    id bigint NOT NULL,
    kind character varying(9) NOT NULL,
    content smallint,
    teaching smallint,
    organisation smallint,
    usefulness smallint,
    overall smallint,
    use character varying(9) NOT NULL,
    effect character varying(10) NOT NULL,
    comment text NOT NULL,
    at timestamp with time zone NOT NULL,
    enrolment_id bigint NOT NULL,
    is_withheld boolean DEFAULT false NOT NULL,
    CONSTRAINT coursefeedback_answers_all CHECK (((((content >= 1) AND (content <= 5)) AND ((kind)::text = 'after'::text) AND ((organisation >= 1) AND (organisation <= 5)) AND ((overall >= 1) AND (overall <= 5)) AND ((teaching >= 1) AND (teaching <= 5)) AND ((usefulness >= 1) AND (usefulness <= 5))) OR (((kind)::text = 'follow_up'::text) AND (NOT ((use)::text = ''::text)) AND (NOT ((effect)::text = ''::text))))),
    CONSTRAINT trainings_coursefeedback_content_check CHECK ((content >= 0)),
    CONSTRAINT trainings_coursefeedback_organisation_check CHECK ((organisation >= 0)),
    CONSTRAINT trainings_coursefeedback_overall_check CHECK ((overall >= 0)),
    CONSTRAINT trainings_coursefeedback_teaching_check CHECK ((teaching >= 0)),
    CONSTRAINT trainings_coursefeedback_usefulness_check CHECK ((usefulness >= 0))
);
ALTER TABLE trainings_coursefeedback ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_coursefeedback_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_coursesession (
    id bigint NOT NULL,
    day date NOT NULL,
    starts_at time without time zone NOT NULL,
    ends_at time without time zone NOT NULL,
    subject character varying(160) NOT NULL,
    place character varying(200) NOT NULL,
    teacher character varying(120) NOT NULL,
    course_id bigint NOT NULL,
    subject_en character varying(160) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT coursesession_ends_after_start CHECK ((ends_at > starts_at))
);
ALTER TABLE trainings_coursesession ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_coursesession_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_courseterms (
    id bigint NOT NULL,
    facts jsonb NOT NULL,
    made_at timestamp with time zone NOT NULL,
    course_id bigint NOT NULL
);
ALTER TABLE trainings_courseterms ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_courseterms_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_enrolment (
    id bigint NOT NULL,
    number integer NOT NULL,
    state character varying(9) NOT NULL,
    offered_until timestamp with time zone,
    door character varying(6) NOT NULL,
    enrolled_at timestamp with time zone NOT NULL,
    ended_at timestamp with time zone,
    course_id bigint NOT NULL,
    enrolled_by_id bigint,
    firm_id bigint,
    learner_id bigint NOT NULL,
    told_id bigint,
    agreed_fee bigint,
    replaced_by_id bigint,
    retained_fee bigint DEFAULT 0 NOT NULL,
    told_fee bigint,
    fee_stands boolean DEFAULT false NOT NULL,
    times_restored integer DEFAULT 0 NOT NULL,
    is_fee_undecided boolean DEFAULT false NOT NULL,
    is_non_member boolean DEFAULT false NOT NULL,
    CONSTRAINT enrolment_offered_until_a_time CHECK ((((offered_until IS NOT NULL) AND ((state)::text = 'offered'::text)) OR ((NOT ((state)::text = 'offered'::text)) AND (offered_until IS NULL)))),
    CONSTRAINT enrolment_over_at_a_time CHECK ((((ended_at IS NULL) AND ((state)::text = ANY ((ARRAY['confirmed'::character varying, 'offered'::character varying, 'waiting'::character varying])::text[]))) OR ((NOT ((state)::text = ANY ((ARRAY['confirmed'::character varying, 'offered'::character varying, 'waiting'::character varying])::text[]))) AND (ended_at IS NOT NULL)))),
    CONSTRAINT trainings_enrolment_agreed_fee_check CHECK ((agreed_fee >= 0)),
    CONSTRAINT trainings_enrolment_number_check CHECK ((number >= 0)),
    CONSTRAINT trainings_enrolment_retained_fee_check CHECK ((retained_fee >= 0)),
    CONSTRAINT trainings_enrolment_times_restored_check CHECK ((times_restored >= 0)),
    CONSTRAINT trainings_enrolment_told_fee_check CHECK ((told_fee >= 0))
);
ALTER TABLE trainings_enrolment ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_enrolment_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_enrolmentrequest (
    id uuid NOT NULL,
    full_name character varying(120) NOT NULL,
    contact character varying(254) NOT NULL,
    language character varying(2) NOT NULL,
    code_hash character varying(128) NOT NULL,
    code_sent_at timestamp with time zone,
    code_tries smallint NOT NULL,
    confirmed_at timestamp with time zone,
    created_at timestamp with time zone NOT NULL,
    course_id bigint NOT NULL,
    enrolment_id bigint,
    firm_id bigint,
    invited_by_id bigint,
    told_id bigint,
    invited_as character varying(254) DEFAULT ''::character varying NOT NULL,
    CONSTRAINT trainings_enrolmentrequest_code_tries_check CHECK ((code_tries >= 0))
);
CREATE TABLE trainings_historicalcourse (
    id bigint NOT NULL,
    title character varying(160) NOT NULL,
    title_en character varying(160) NOT NULL,
    slug character varying(80) NOT NULL,
    kind character varying(30) NOT NULL,
    level character varying(12) NOT NULL,
    teacher character varying(120) NOT NULL,
    summary text NOT NULL,
    summary_en text NOT NULL,
    syllabus text NOT NULL,
    syllabus_en text NOT NULL,
    hours smallint NOT NULL,
    fee bigint NOT NULL,
    city character varying(60) NOT NULL,
    place character varying(200) NOT NULL,
    online_link character varying(200) NOT NULL,
    seats integer NOT NULL,
    opens_on date NOT NULL,
    closes_on date NOT NULL,
    eligibility character varying(7) NOT NULL,
    firm_quota integer,
    offer_hours smallint NOT NULL,
    attendance_share smallint NOT NULL,
    state character varying(9) NOT NULL,
    starts_on date,
    ends_on date,
    opened_at timestamp with time zone,
    cancelled_because text NOT NULL,
    is_sample boolean NOT NULL,
    created_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    history_id integer NOT NULL,
    history_date timestamp with time zone NOT NULL,
    history_change_reason character varying(100),
    history_type character varying(1) NOT NULL,
    history_user_id bigint,
    plan_id bigint,
    provider_id bigint,
    payment text NOT NULL,
    place_en character varying(200) DEFAULT ''::character varying NOT NULL,
    records_fees boolean DEFAULT true NOT NULL,
    CONSTRAINT trainings_historicalcourse_attendance_share_check CHECK ((attendance_share >= 0)),
    CONSTRAINT trainings_historicalcourse_fee_check CHECK ((fee >= 0)),
    CONSTRAINT trainings_historicalcourse_firm_quota_check CHECK ((firm_quota >= 0)),
    CONSTRAINT trainings_historicalcourse_hours_check CHECK ((hours >= 0)),
    CONSTRAINT trainings_historicalcourse_offer_hours_check CHECK ((offer_hours >= 0)),
    CONSTRAINT trainings_historicalcourse_seats_check CHECK ((seats >= 0))
);
ALTER TABLE trainings_historicalcourse ALTER COLUMN history_id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_historicalcourse_history_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_learner (
    id bigint NOT NULL,
    full_name character varying(120) NOT NULL,
    email character varying(254),
    mobile character varying(16),
    language character varying(2) NOT NULL,
    wants_letters boolean NOT NULL,
    is_sample boolean NOT NULL,
    created_at timestamp with time zone NOT NULL,
    sort_text character varying(300) NOT NULL,
    added_by_firm_id bigint,
    user_id bigint,
    wants_jobs boolean DEFAULT false NOT NULL,
    CONSTRAINT learner_address_null_not_empty CHECK (((NOT (((email)::text = ''::text) AND (email IS NOT NULL))) AND (NOT (((mobile)::text = ''::text) AND (mobile IS NOT NULL)))))
);
ALTER TABLE trainings_learner ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_learner_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_publishedhires (
    id bigint NOT NULL,
    counted_on date NOT NULL,
    offers smallint NOT NULL,
    taken_on smallint NOT NULL,
    from_course smallint NOT NULL,
    vacancy_id bigint NOT NULL,
    CONSTRAINT trainings_publishedhires_offers_check CHECK ((offers >= 0))
);
ALTER TABLE trainings_publishedhires ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_publishedhires_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_sessionattendance (
    id bigint NOT NULL,
    is_present boolean NOT NULL,
    recorded_at timestamp with time zone NOT NULL,
    enrolment_id bigint NOT NULL,
    recorded_by_id bigint,
    session_id bigint NOT NULL,
    by_teacher boolean DEFAULT false NOT NULL
);
ALTER TABLE trainings_sessionattendance ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_sessionattendance_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE trainings_vacancy (
    id bigint NOT NULL,
    number integer NOT NULL,
    kind character varying(10) NOT NULL,
    title character varying(120) NOT NULL,
    title_en character varying(120) NOT NULL,
    city character varying(60) NOT NULL,
    places smallint NOT NULL,
    last_day date NOT NULL,
    text text NOT NULL,
    text_en text NOT NULL,
    state character varying(6) NOT NULL,
    taken_on smallint,
    from_course smallint,
    closed_on date,
    told_up_to bigint NOT NULL,
    told_at timestamp with time zone,
    asked_at timestamp with time zone,
    is_sample boolean NOT NULL,
    row_version integer NOT NULL,
    posted_at timestamp with time zone NOT NULL,
    changed_at timestamp with time zone NOT NULL,
    capability_id bigint NOT NULL,
    firm_id bigint,
    institution_id bigint,
    posted_by_id bigint NOT NULL,
    revised_at timestamp with time zone,
    is_paused boolean DEFAULT false NOT NULL,
    CONSTRAINT trainings_vacancy_from_course_check CHECK ((from_course >= 0)),
    CONSTRAINT trainings_vacancy_number_check CHECK ((number >= 0)),
    CONSTRAINT trainings_vacancy_places_check CHECK ((places >= 0)),
    CONSTRAINT trainings_vacancy_row_version_check CHECK ((row_version >= 0)),
    CONSTRAINT trainings_vacancy_taken_on_check CHECK ((taken_on >= 0)),
    CONSTRAINT trainings_vacancy_told_up_to_check CHECK ((told_up_to >= 0)),
    CONSTRAINT vacancy_closed_with_its_outcome CHECK ((((closed_on IS NOT NULL) AND (from_course IS NOT NULL) AND ((state)::text = 'closed'::text) AND (taken_on IS NOT NULL)) OR ((closed_on IS NULL) AND (from_course IS NULL) AND ((state)::text = 'open'::text) AND (taken_on IS NULL)))),
    CONSTRAINT vacancy_from_course_is_a_part CHECK (((from_course IS NULL) OR (from_course <= taken_on))),
    CONSTRAINT vacancy_has_a_place CHECK ((places >= 1)),
    CONSTRAINT vacancy_of_a_firm_or_an_institution CHECK ((((firm_id IS NOT NULL) AND (institution_id IS NULL)) OR ((firm_id IS NULL) AND (institution_id IS NOT NULL))))
);
ALTER TABLE trainings_vacancy ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME trainings_vacancy_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
CREATE TABLE usersessions_usersession (
    id bigint NOT NULL,
    created_at timestamp with time zone NOT NULL,
    ip inet NOT NULL,
    last_seen_at timestamp with time zone NOT NULL,
    session_key character varying(40) NOT NULL,
    user_agent character varying(200) NOT NULL,
    data jsonb NOT NULL,
    user_id bigint NOT NULL
);
ALTER TABLE usersessions_usersession ALTER COLUMN id ADD GENERATED BY DEFAULT AS IDENTITY (
    SEQUENCE NAME usersessions_usersession_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);
INSERT INTO council_sitepage VALUES (1, 'about', '', '', '{now}', 0);
INSERT INTO council_sitepage VALUES (2, 'joining', '', '', '{now}', 0);
INSERT INTO council_sitepage VALUES (3, 'privacy', '', '', '{now}', 0);
INSERT INTO council_sitepage VALUES (4, 'accessibility', '', '', '{now}', 0);
INSERT INTO django_migrations VALUES (1, 'contenttypes', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (2, 'contenttypes', '0002_remove_content_type_name', '{now}');
INSERT INTO django_migrations VALUES (3, 'auth', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (4, 'auth', '0002_alter_permission_name_max_length', '{now}');
INSERT INTO django_migrations VALUES (5, 'auth', '0003_alter_user_email_max_length', '{now}');
INSERT INTO django_migrations VALUES (6, 'auth', '0004_alter_user_username_opts', '{now}');
INSERT INTO django_migrations VALUES (7, 'auth', '0005_alter_user_last_login_null', '{now}');
INSERT INTO django_migrations VALUES (8, 'auth', '0006_require_contenttypes_0002', '{now}');
INSERT INTO django_migrations VALUES (9, 'auth', '0007_alter_validators_add_error_messages', '{now}');
INSERT INTO django_migrations VALUES (10, 'auth', '0008_alter_user_username_max_length', '{now}');
INSERT INTO django_migrations VALUES (11, 'auth', '0009_alter_user_last_name_max_length', '{now}');
INSERT INTO django_migrations VALUES (12, 'auth', '0010_alter_group_name_max_length', '{now}');
INSERT INTO django_migrations VALUES (13, 'auth', '0011_update_proxy_permissions', '{now}');
INSERT INTO django_migrations VALUES (14, 'auth', '0012_alter_user_first_name_max_length', '{now}');
INSERT INTO django_migrations VALUES (15, 'accounts', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (16, 'account', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (17, 'account', '0002_email_max_length', '{now}');
INSERT INTO django_migrations VALUES (18, 'account', '0003_alter_emailaddress_create_unique_verified_email', '{now}');
INSERT INTO django_migrations VALUES (19, 'account', '0004_alter_emailaddress_drop_unique_email', '{now}');
INSERT INTO django_migrations VALUES (20, 'account', '0005_emailaddress_idx_upper_email', '{now}');
INSERT INTO django_migrations VALUES (21, 'account', '0006_emailaddress_lower', '{now}');
INSERT INTO django_migrations VALUES (22, 'account', '0007_emailaddress_idx_email', '{now}');
INSERT INTO django_migrations VALUES (23, 'account', '0008_emailaddress_unique_primary_email_fixup', '{now}');
INSERT INTO django_migrations VALUES (24, 'account', '0009_emailaddress_unique_primary_email', '{now}');
INSERT INTO django_migrations VALUES (25, 'filing', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (26, 'accounts', '0002_mobile_confirmed', '{now}');
INSERT INTO django_migrations VALUES (27, 'accounts', '0003_addresses_confirmed', '{now}');
INSERT INTO django_migrations VALUES (28, 'accounts', '0004_cache', '{now}');
INSERT INTO django_migrations VALUES (29, 'accounts', '0005_pseudonymise', '{now}');
INSERT INTO django_migrations VALUES (30, 'accounts', '0006_mobile_is_read', '{now}');
INSERT INTO django_migrations VALUES (31, 'accounts', '0007_invited_at', '{now}');
INSERT INTO django_migrations VALUES (32, 'accounts', '0008_earlier_addresses', '{now}');
INSERT INTO django_migrations VALUES (33, 'accounts', '0009_morning_letter', '{now}');
INSERT INTO django_migrations VALUES (34, 'accounts', '0010_replaced_addresses', '{now}');
INSERT INTO django_migrations VALUES (35, 'accounts', '0011_english_labels', '{now}');
INSERT INTO django_migrations VALUES (36, 'accounts', '0012_digest_choice', '{now}');
INSERT INTO django_migrations VALUES (37, 'accounts', '0013_contact_labels', '{now}');
INSERT INTO django_migrations VALUES (38, 'accounts', '0014_persian_name_order', '{now}');
INSERT INTO django_migrations VALUES (39, 'accounts', '0015_account_history', '{now}');
INSERT INTO django_migrations VALUES (40, 'accounts', '0016_invitation_version', '{now}');
INSERT INTO django_migrations VALUES (41, 'accounts', '0017_last_visit', '{now}');
INSERT INTO django_migrations VALUES (42, 'filing', '0002_append_only', '{now}');
INSERT INTO django_migrations VALUES (43, 'filing', '0003_long_names_in_the_book', '{now}');
INSERT INTO django_migrations VALUES (44, 'filing', '0004_words_of_lists', '{now}');
INSERT INTO django_migrations VALUES (45, 'filing', '0005_corrected_slips', '{now}');
INSERT INTO django_migrations VALUES (46, 'filing', '0006_words_of_people', '{now}');
INSERT INTO django_migrations VALUES (47, 'filing', '0007_newest_lines', '{now}');
INSERT INTO django_migrations VALUES (48, 'filing', '0008_acknowledged_findings', '{now}');
INSERT INTO django_migrations VALUES (49, 'filing', '0009_import_batches', '{now}');
INSERT INTO django_migrations VALUES (50, 'filing', '0010_english_labels', '{now}');
INSERT INTO django_migrations VALUES (51, 'filing', '0011_withholding', '{now}');
INSERT INTO django_migrations VALUES (52, 'filing', '0012_added_by_import', '{now}');
INSERT INTO django_migrations VALUES (53, 'filing', '0013_attached_rows', '{now}');
INSERT INTO django_migrations VALUES (54, 'post', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (55, 'post', '0002_attachment', '{now}');
INSERT INTO django_migrations VALUES (56, 'post', '0003_secret_messages', '{now}');
INSERT INTO django_migrations VALUES (57, 'post', '0004_set_aside', '{now}');
INSERT INTO django_migrations VALUES (58, 'post', '0005_returned_letters', '{now}');
INSERT INTO django_migrations VALUES (59, 'post', '0006_sms_gateways', '{now}');
INSERT INTO django_migrations VALUES (60, 'post', '0007_short_links', '{now}');
INSERT INTO django_migrations VALUES (61, 'post', '0008_letters_that_can_be_stopped', '{now}');
INSERT INTO django_migrations VALUES (62, 'post', '0009_sent_by_day', '{now}');
INSERT INTO django_migrations VALUES (63, 'council', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (64, 'council', '0002_adopted_is_frozen', '{now}');
INSERT INTO django_migrations VALUES (65, 'council', '0003_council_at_work', '{now}');
INSERT INTO django_migrations VALUES (66, 'council', '0004_elections_are_typed', '{now}');
INSERT INTO django_migrations VALUES (67, 'council', '0005_comments_share_a_remark', '{now}');
INSERT INTO django_migrations VALUES (68, 'council', '0006_owners_report_on_action_items', '{now}');
INSERT INTO django_migrations VALUES (69, 'council', '0007_agents_of_institutions', '{now}');
INSERT INTO django_migrations VALUES (70, 'council', '0008_chair_decides_a_tie', '{now}');
INSERT INTO django_migrations VALUES (71, 'council', '0009_meetings_have_an_end', '{now}');
INSERT INTO django_migrations VALUES (72, 'council', '0010_plain_words', '{now}');
INSERT INTO django_migrations VALUES (73, 'council', '0011_reported_years', '{now}');
INSERT INTO django_migrations VALUES (74, 'council', '0012_taken_back', '{now}');
INSERT INTO django_migrations VALUES (75, 'council', '0013_decisions_take_corrections', '{now}');
INSERT INTO django_migrations VALUES (76, 'council', '0014_what_minutes_hold', '{now}');
INSERT INTO django_migrations VALUES (77, 'council', '0015_invitations_keep_their_agenda', '{now}');
INSERT INTO django_migrations VALUES (78, 'council', '0016_the_secretariat', '{now}');
INSERT INTO django_migrations VALUES (79, 'council', '0017_places_in_english', '{now}');
INSERT INTO django_migrations VALUES (80, 'council', '0018_files_of_meetings', '{now}');
INSERT INTO django_migrations VALUES (81, 'council', '0019_words_of_decisions', '{now}');
INSERT INTO django_migrations VALUES (82, 'council', '0020_decisions_by_mail', '{now}');
INSERT INTO django_migrations VALUES (83, 'council', '0021_texts_of_sections', '{now}');
INSERT INTO django_migrations VALUES (84, 'council', '0022_contact_of_the_sample', '{now}');
INSERT INTO django_migrations VALUES (85, 'council', '0023_ballots_and_past_names', '{now}');
INSERT INTO django_migrations VALUES (86, 'council', '0024_elections_and_names_repaired', '{now}');
INSERT INTO django_migrations VALUES (87, 'council', '0025_items_keep_their_thread', '{now}');
INSERT INTO django_migrations VALUES (88, 'council', '0026_moved_items_stay_confidential', '{now}');
INSERT INTO django_migrations VALUES (89, 'council', '0027_english_labels', '{now}');
INSERT INTO django_migrations VALUES (90, 'council', '0028_home_page_introduction', '{now}');
INSERT INTO django_migrations VALUES (91, 'council', '0029_producers_allowed', '{now}');
INSERT INTO django_migrations VALUES (92, 'council', '0030_seat_mobile_numbers', '{now}');
INSERT INTO django_migrations VALUES (93, 'council', '0031_modules_logo_and_accent', '{now}');
INSERT INTO django_migrations VALUES (94, 'council', '0032_institution_logo', '{now}');
INSERT INTO django_migrations VALUES (95, 'council', '0033_brand_history_and_lists', '{now}');
INSERT INTO django_migrations VALUES (96, 'council', '0034_network_years', '{now}');
INSERT INTO django_migrations VALUES (97, 'council', '0035_opening_line_and_signatory', '{now}');
INSERT INTO django_migrations VALUES (98, 'council', '0036_verification_interval', '{now}');
INSERT INTO django_migrations VALUES (99, 'council', '0037_abolished_seats', '{now}');
INSERT INTO django_migrations VALUES (100, 'council', '0038_earlier_decisions', '{now}');
INSERT INTO django_migrations VALUES (101, 'council', '0039_reopened_years', '{now}');
INSERT INTO django_migrations VALUES (102, 'council', '0040_drafted_wording', '{now}');
INSERT INTO django_migrations VALUES (103, 'actionplans', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (104, 'actionplans', '0002_append_only', '{now}');
INSERT INTO django_migrations VALUES (105, 'actionplans', '0003_funding_and_visits', '{now}');
INSERT INTO django_migrations VALUES (106, 'actionplans', '0004_indicator_measure', '{now}');
INSERT INTO django_migrations VALUES (107, 'actionplans', '0005_people_have_titles', '{now}');
INSERT INTO django_migrations VALUES (108, 'actionplans', '0006_activities_go_on_next_year', '{now}');
INSERT INTO django_migrations VALUES (109, 'actionplans', '0007_after_the_year', '{now}');
INSERT INTO django_migrations VALUES (110, 'actionplans', '0008_closed_plans_say_so', '{now}');
INSERT INTO django_migrations VALUES (111, 'actionplans', '0009_words_of_baselines', '{now}');
INSERT INTO django_migrations VALUES (112, 'actionplans', '0010_words_from_the_history', '{now}');
INSERT INTO django_migrations VALUES (113, 'actionplans', '0011_lead_reports', '{now}');
INSERT INTO django_migrations VALUES (114, 'actionplans', '0012_slips_of_activities', '{now}');
INSERT INTO django_migrations VALUES (115, 'actionplans', '0013_reasons_in_english', '{now}');
INSERT INTO django_migrations VALUES (116, 'actionplans', '0014_latest_reports', '{now}');
INSERT INTO django_migrations VALUES (117, 'actionplans', '0015_seen_reports', '{now}');
INSERT INTO django_migrations VALUES (118, 'actionplans', '0016_seen_by_key', '{now}');
INSERT INTO django_migrations VALUES (119, 'actionplans', '0017_copies_and_corrected_dates', '{now}');
INSERT INTO django_migrations VALUES (120, 'actionplans', '0018_repair_dates_and_leftovers', '{now}');
INSERT INTO django_migrations VALUES (121, 'actionplans', '0019_english_labels', '{now}');
INSERT INTO django_migrations VALUES (122, 'actionplans', '0020_short_titles', '{now}');
INSERT INTO django_migrations VALUES (123, 'actionplans', '0021_amendments_and_baseline_terms', '{now}');
INSERT INTO django_migrations VALUES (124, 'actionplans', '0022_evidence_thumbnail', '{now}');
INSERT INTO django_migrations VALUES (125, 'actionplans', '0023_replaced_indicators_and_zero_budgets', '{now}');
INSERT INTO django_migrations VALUES (126, 'actionplans', '0024_indicator_values_from_leads', '{now}');
INSERT INTO django_migrations VALUES (127, 'actionplans', '0025_imported_progress', '{now}');
INSERT INTO django_migrations VALUES (128, 'actionplans', '0026_budget_increases', '{now}');
INSERT INTO django_migrations VALUES (129, 'actionplans', '0027_long_titles_and_responsible', '{now}');
INSERT INTO django_migrations VALUES (130, 'actionplans', '0028_withdrawals', '{now}');
INSERT INTO django_migrations VALUES (131, 'actionplans', '0029_blanks_and_paper_corrections', '{now}');
INSERT INTO django_migrations VALUES (132, 'actionplans', '0030_revoked_paper_entry', '{now}');
INSERT INTO django_migrations VALUES (133, 'actionplans', '0031_texts_of_open_motions', '{now}');
INSERT INTO django_migrations VALUES (134, 'actionplans', '0032_replaced_reports', '{now}');
INSERT INTO django_migrations VALUES (135, 'actionplans', '0033_activities_record_their_dates', '{now}');
INSERT INTO django_migrations VALUES (136, 'actionplans', '0034_minimum_readings', '{now}');
INSERT INTO django_migrations VALUES (137, 'actionplans', '0035_late_receipts', '{now}');
INSERT INTO django_migrations VALUES (138, 'admin', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (139, 'admin', '0002_logentry_remove_auto_add', '{now}');
INSERT INTO django_migrations VALUES (140, 'admin', '0003_logentry_add_action_flag_choices', '{now}');
INSERT INTO django_migrations VALUES (141, 'core', '0001_content_changes', '{now}');
INSERT INTO django_migrations VALUES (142, 'council', '0041_shared_papers', '{now}');
INSERT INTO django_migrations VALUES (143, 'council', '0042_uncounted_majority', '{now}');
INSERT INTO django_migrations VALUES (144, 'council', '0043_notes_state_facts', '{now}');
INSERT INTO django_migrations VALUES (145, 'council', '0044_seat_former_names', '{now}');
INSERT INTO django_migrations VALUES (146, 'council', '0045_namesakes', '{now}');
INSERT INTO django_migrations VALUES (147, 'council', '0046_institution_contact', '{now}');
INSERT INTO django_migrations VALUES (148, 'council', '0047_secretary_label', '{now}');
INSERT INTO django_migrations VALUES (149, 'council', '0048_comments_on_plans', '{now}');
INSERT INTO django_migrations VALUES (150, 'council', '0049_generated_papers', '{now}');
INSERT INTO django_migrations VALUES (151, 'council', '0050_distinguishing_notes', '{now}');
INSERT INTO django_migrations VALUES (152, 'members', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (153, 'members', '0002_append_only', '{now}');
INSERT INTO django_migrations VALUES (154, 'members', '0003_directory_at_scale', '{now}');
INSERT INTO django_migrations VALUES (155, 'members', '0004_search_index', '{now}');
INSERT INTO django_migrations VALUES (156, 'members', '0005_import_job', '{now}');
INSERT INTO django_migrations VALUES (157, 'trainings', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (158, 'trainings', '0002_certificate_is_frozen', '{now}');
INSERT INTO django_migrations VALUES (159, 'trainings', '0003_request_is_a_contact_proof', '{now}');
INSERT INTO django_migrations VALUES (160, 'trainings', '0004_course_ended_index', '{now}');
INSERT INTO django_migrations VALUES (161, 'trainings', '0005_colleagues_are_invited', '{now}');
INSERT INTO django_migrations VALUES (162, 'trainings', '0006_mobile_is_read', '{now}');
INSERT INTO django_migrations VALUES (163, 'members', '0006_import_file_may_go', '{now}');
INSERT INTO django_migrations VALUES (164, 'members', '0007_export_job', '{now}');
INSERT INTO django_migrations VALUES (165, 'members', '0008_long_cells', '{now}');
INSERT INTO django_migrations VALUES (166, 'trainings', '0007_places_with_their_terms', '{now}');
INSERT INTO django_migrations VALUES (167, 'trainings', '0008_waits_and_what_people_know', '{now}');
INSERT INTO django_migrations VALUES (168, 'members', '0009_phones_with_extension', '{now}');
INSERT INTO django_migrations VALUES (169, 'trainings', '0009_addresses_are_mended', '{now}');
INSERT INTO django_migrations VALUES (170, 'trainings', '0010_people_have_titles', '{now}');
INSERT INTO django_migrations VALUES (171, 'trainings', '0011_plain_words', '{now}');
INSERT INTO django_migrations VALUES (172, 'trainings', '0012_places_in_english', '{now}');
INSERT INTO django_migrations VALUES (173, 'members', '0010_growth_of_the_same_firms', '{now}');
INSERT INTO django_migrations VALUES (174, 'members', '0011_joined_applications', '{now}');
INSERT INTO django_migrations VALUES (175, 'members', '0012_people_have_titles', '{now}');
INSERT INTO django_migrations VALUES (176, 'members', '0013_answers_of_an_import', '{now}');
INSERT INTO django_migrations VALUES (177, 'members', '0014_plain_words', '{now}');
INSERT INTO django_migrations VALUES (178, 'members', '0015_checked_firms', '{now}');
INSERT INTO django_migrations VALUES (179, 'members', '0016_letters_from_the_first_day', '{now}');
INSERT INTO django_migrations VALUES (180, 'members', '0017_messages', '{now}');
INSERT INTO django_migrations VALUES (181, 'members', '0018_search_index_on_sqlite', '{now}');
INSERT INTO django_migrations VALUES (182, 'members', '0019_enquiries', '{now}');
INSERT INTO django_migrations VALUES (183, 'trainings', '0013_jobs', '{now}');
INSERT INTO django_migrations VALUES (184, 'trainings', '0014_courses_in_sections', '{now}');
INSERT INTO django_migrations VALUES (185, 'trainings', '0015_counted_from_indexes', '{now}');
INSERT INTO django_migrations VALUES (186, 'trainings', '0016_replies_revisions_and_batches', '{now}');
INSERT INTO django_migrations VALUES (187, 'trainings', '0017_publish_stored_hires', '{now}');
INSERT INTO django_migrations VALUES (188, 'trainings', '0018_moved_invitations_and_paused_jobs', '{now}');
INSERT INTO django_migrations VALUES (189, 'trainings', '0019_english_labels', '{now}');
INSERT INTO django_migrations VALUES (190, 'trainings', '0020_editable_course_kinds', '{now}');
INSERT INTO django_migrations VALUES (191, 'trainings', '0021_agreed_fees', '{now}');
INSERT INTO django_migrations VALUES (192, 'trainings', '0022_name_of_firm_account', '{now}');
INSERT INTO django_migrations VALUES (193, 'trainings', '0023_recorded_and_standing_fees', '{now}');
INSERT INTO django_migrations VALUES (194, 'members', '0020_telephone_for_customers', '{now}');
INSERT INTO django_migrations VALUES (195, 'members', '0021_enquiries_answered', '{now}');
INSERT INTO django_migrations VALUES (196, 'members', '0022_capabilities_in_sections', '{now}');
INSERT INTO django_migrations VALUES (197, 'members', '0023_firms_by_their_days', '{now}');
INSERT INTO django_migrations VALUES (198, 'members', '0024_search_in_city', '{now}');
INSERT INTO django_migrations VALUES (199, 'members', '0025_recipients_and_removals', '{now}');
INSERT INTO django_migrations VALUES (200, 'members', '0026_survey_snapshots', '{now}');
INSERT INTO django_migrations VALUES (201, 'members', '0027_first_survey_snapshots', '{now}');
INSERT INTO django_migrations VALUES (202, 'members', '0028_enquiry_replies', '{now}');
INSERT INTO django_migrations VALUES (203, 'members', '0029_english_labels', '{now}');
INSERT INTO django_migrations VALUES (204, 'members', '0030_producers_gaps_and_merges', '{now}');
INSERT INTO django_migrations VALUES (205, 'members', '0031_match_keys_of_both_names', '{now}');
INSERT INTO django_migrations VALUES (206, 'dues', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (207, 'dues', '0002_append_only', '{now}');
INSERT INTO django_migrations VALUES (208, 'dues', '0003_published_payments', '{now}');
INSERT INTO django_migrations VALUES (209, 'dues', '0004_stored_fees_and_refunds', '{now}');
INSERT INTO django_migrations VALUES (210, 'dues', '0005_unrecorded_course_fees', '{now}');
INSERT INTO django_migrations VALUES (211, 'dues', '0006_payment_groups_and_credit', '{now}');
INSERT INTO django_migrations VALUES (212, 'dues', '0007_unrecorded_size', '{now}');
INSERT INTO django_migrations VALUES (213, 'editions', '0001_editions', '{now}');
INSERT INTO django_migrations VALUES (214, 'editions', '0002_frozen_never_changes', '{now}');
INSERT INTO django_migrations VALUES (215, 'editions', '0003_one_at_a_time', '{now}');
INSERT INTO django_migrations VALUES (216, 'editions', '0004_jobs_like_the_others', '{now}');
INSERT INTO django_migrations VALUES (217, 'editions', '0005_taken_back', '{now}');
INSERT INTO django_migrations VALUES (218, 'editions', '0006_english_labels', '{now}');
INSERT INTO django_migrations VALUES (219, 'editions', '0007_closing_report', '{now}');
INSERT INTO django_migrations VALUES (220, 'editions', '0008_closing_versions', '{now}');
INSERT INTO django_migrations VALUES (221, 'editions', '0009_drafted_publications', '{now}');
INSERT INTO django_migrations VALUES (222, 'editions', '0010_static_copy', '{now}');
INSERT INTO django_migrations VALUES (223, 'editions', '0011_recall_static_copies', '{now}');
INSERT INTO django_migrations VALUES (224, 'editions', '0012_recall_copies_of_retracted_reports', '{now}');
INSERT INTO django_migrations VALUES (225, 'filing', '0014_hashes_of_imported_rows', '{now}');
INSERT INTO django_migrations VALUES (226, 'handover', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (227, 'handover', '0002_append_only', '{now}');
INSERT INTO django_migrations VALUES (228, 'handover', '0003_people_have_titles', '{now}');
INSERT INTO django_migrations VALUES (229, 'handover', '0004_transfer', '{now}');
INSERT INTO django_migrations VALUES (230, 'handover', '0005_criteria_with_counts', '{now}');
INSERT INTO django_migrations VALUES (231, 'handover', '0006_closing_follows_its_decision', '{now}');
INSERT INTO django_migrations VALUES (232, 'handover', '0007_english_labels', '{now}');
INSERT INTO django_migrations VALUES (233, 'handover', '0008_criteria_count_dues', '{now}');
INSERT INTO django_migrations VALUES (234, 'handover', '0009_date_on_cluster', '{now}');
INSERT INTO django_migrations VALUES (235, 'handover', '0010_drafted_sign_offs', '{now}');
INSERT INTO django_migrations VALUES (236, 'ideas', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (237, 'ideas', '0002_scores_are_frozen', '{now}');
INSERT INTO django_migrations VALUES (238, 'ideas', '0003_plain_words', '{now}');
INSERT INTO django_migrations VALUES (239, 'ideas', '0004_english_labels', '{now}');
INSERT INTO django_migrations VALUES (240, 'ideas', '0005_appraisal_without_scores', '{now}');
INSERT INTO django_migrations VALUES (241, 'post', '0010_bulk', '{now}');
INSERT INTO django_migrations VALUES (242, 'post', '0011_kinds_and_owners', '{now}');
INSERT INTO django_migrations VALUES (243, 'market', '0001_findings', '{now}');
INSERT INTO django_migrations VALUES (244, 'market', '0002_cases', '{now}');
INSERT INTO django_migrations VALUES (245, 'market', '0003_needs', '{now}');
INSERT INTO django_migrations VALUES (246, 'market', '0004_cases_keep_their_branch', '{now}');
INSERT INTO django_migrations VALUES (247, 'market', '0005_offers_keep_their_time', '{now}');
INSERT INTO django_migrations VALUES (248, 'market', '0006_plain_words', '{now}');
INSERT INTO django_migrations VALUES (249, 'market', '0007_state_purchases', '{now}');
INSERT INTO django_migrations VALUES (250, 'market', '0008_requests', '{now}');
INSERT INTO django_migrations VALUES (251, 'market', '0009_questions_and_addenda', '{now}');
INSERT INTO django_migrations VALUES (252, 'market', '0010_needs_in_sections', '{now}');
INSERT INTO django_migrations VALUES (253, 'market', '0011_joint_answers', '{now}');
INSERT INTO django_migrations VALUES (254, 'market', '0012_former_members_and_corrections', '{now}');
INSERT INTO django_migrations VALUES (255, 'market', '0013_tenders_follow_their_cases', '{now}');
INSERT INTO django_migrations VALUES (256, 'market', '0014_english_labels', '{now}');
INSERT INTO django_migrations VALUES (257, 'market', '0015_buyer_applications', '{now}');
INSERT INTO django_migrations VALUES (258, 'market', '0016_inherited_findings', '{now}');
INSERT INTO django_migrations VALUES (259, 'market', '0017_declined_buyer_applications', '{now}');
INSERT INTO django_migrations VALUES (260, 'members', '0032_verdict_and_sales_growth', '{now}');
INSERT INTO django_migrations VALUES (261, 'members', '0033_joint_action_firms_plan_amount', '{now}');
INSERT INTO django_migrations VALUES (262, 'members', '0034_member_logos', '{now}');
INSERT INTO django_migrations VALUES (263, 'members', '0035_editable_sales_bands', '{now}');
INSERT INTO django_migrations VALUES (264, 'members', '0036_remove_joint_action_plan', '{now}');
INSERT INTO django_migrations VALUES (265, 'members', '0037_surveys_publish_at_closing', '{now}');
INSERT INTO django_migrations VALUES (266, 'members', '0038_contact_label', '{now}');
INSERT INTO django_migrations VALUES (267, 'members', '0039_english_directory_order', '{now}');
INSERT INTO django_migrations VALUES (268, 'members', '0040_withdrawn_figures_and_undone_steps', '{now}');
INSERT INTO django_migrations VALUES (269, 'members', '0041_optional_number_and_city', '{now}');
INSERT INTO django_migrations VALUES (270, 'members', '0042_leaving_date', '{now}');
INSERT INTO django_migrations VALUES (271, 'members', '0043_fill_leaving_dates', '{now}');
INSERT INTO django_migrations VALUES (272, 'members', '0044_unrecorded_size', '{now}');
INSERT INTO django_migrations VALUES (273, 'members', '0045_declined_consents', '{now}');
INSERT INTO django_migrations VALUES (274, 'members', '0046_hide_refused_details', '{now}');
INSERT INTO django_migrations VALUES (275, 'members', '0047_effective_dates', '{now}');
INSERT INTO django_migrations VALUES (276, 'members', '0048_approval_job', '{now}');
INSERT INTO django_migrations VALUES (277, 'members', '0049_check_old_imports_again', '{now}');
INSERT INTO django_migrations VALUES (278, 'mfa', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (279, 'mfa', '0002_authenticator_timestamps', '{now}');
INSERT INTO django_migrations VALUES (280, 'mfa', '0003_authenticator_type_uniq', '{now}');
INSERT INTO django_migrations VALUES (281, 'notices', '0001_first', '{now}');
INSERT INTO django_migrations VALUES (282, 'notices', '0002_followers', '{now}');
INSERT INTO django_migrations VALUES (283, 'notices', '0003_buying_together', '{now}');
INSERT INTO django_migrations VALUES (284, 'notices', '0004_corrections_and_authors', '{now}');
INSERT INTO django_migrations VALUES (285, 'notices', '0005_finish_cancelled_notices', '{now}');
INSERT INTO django_migrations VALUES (286, 'notices', '0006_paused_purchases', '{now}');
INSERT INTO django_migrations VALUES (287, 'notices', '0007_english_labels', '{now}');
INSERT INTO django_migrations VALUES (288, 'notices', '0008_gathering_plan', '{now}');
INSERT INTO django_migrations VALUES (289, 'notices', '0009_past_gatherings', '{now}');
INSERT INTO django_migrations VALUES (290, 'post', '0012_channel_faults', '{now}');
INSERT INTO django_migrations VALUES (291, 'post', '0013_english_labels', '{now}');
INSERT INTO django_migrations VALUES (292, 'post', '0014_failed_recipients', '{now}');
INSERT INTO django_migrations VALUES (293, 'post', '0015_cancelled_messages', '{now}');
INSERT INTO django_migrations VALUES (294, 'post', '0016_drop_without_channel', '{now}');
INSERT INTO django_migrations VALUES (295, 'post', '0017_scheduler_wait', '{now}');
INSERT INTO django_migrations VALUES (296, 'reach', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (297, 'reach', '0002_joint_action_plan', '{now}');
INSERT INTO django_migrations VALUES (298, 'reach', '0003_phone_calls', '{now}');
INSERT INTO django_migrations VALUES (299, 'reports', '0001_price_index', '{now}');
INSERT INTO django_migrations VALUES (300, 'reports', '0002_news', '{now}');
INSERT INTO django_migrations VALUES (301, 'search', '0001_entries_of_what_is_found', '{now}');
INSERT INTO django_migrations VALUES (302, 'search', '0002_long_codes', '{now}');
INSERT INTO django_migrations VALUES (303, 'search', '0003_plain_words', '{now}');
INSERT INTO django_migrations VALUES (304, 'search', '0004_trigrams', '{now}');
INSERT INTO django_migrations VALUES (305, 'search', '0005_jobs', '{now}');
INSERT INTO django_migrations VALUES (306, 'search', '0006_everyday_words', '{now}');
INSERT INTO django_migrations VALUES (307, 'search', '0007_english_labels', '{now}');
INSERT INTO django_migrations VALUES (308, 'search', '0008_news', '{now}');
INSERT INTO django_migrations VALUES (309, 'search', '0009_drop_unused_columns', '{now}');
INSERT INTO django_migrations VALUES (310, 'sessions', '0001_initial', '{now}');
INSERT INTO django_migrations VALUES (311, 'trainings', '0024_teacher_link_and_english_topics', '{now}');
INSERT INTO django_migrations VALUES (312, 'trainings', '0025_reversible_steps', '{now}');
INSERT INTO django_migrations VALUES (313, 'trainings', '0026_learners_by_name', '{now}');
INSERT INTO django_migrations VALUES (314, 'trainings', '0027_automatic_revocations', '{now}');
INSERT INTO django_migrations VALUES (315, 'trainings', '0028_past_courses_without_attendance', '{now}');
INSERT INTO django_migrations VALUES (316, 'trainings', '0029_session_minutes_and_non_members', '{now}');
INSERT INTO django_migrations VALUES (317, 'usersessions', '0001_initial', '{now}');
INSERT INTO market_casereason VALUES (1, 'surplus-cost', 'هزینه‌های مازاد سامانه یا مناقصه', 'Extra bidding and platform costs', 1, true);
INSERT INTO market_casereason VALUES (2, 'one-maker', 'مشخصات فنی فقط با یک سازنده جور است', 'Specification fits only one manufacturer', 2, true);
INSERT INTO market_casereason VALUES (3, 'qualification', 'رتبه یا گواهی صلاحیت خواسته‌شده', 'Contractor grade or certification required', 3, true);
INSERT INTO market_casereason VALUES (4, 'guarantee', 'ضمانت‌نامه', 'Bank guarantee required', 4, true);
INSERT INTO market_casereason VALUES (5, 'payment-delay', 'دیرکرد پرداخت', 'Late payment', 5, true);
INSERT INTO market_casereason VALUES (6, 'short-notice', 'مهلت کوتاه', 'Short notice', 6, true);
INSERT INTO market_casereason VALUES (7, 'not-informed', 'بی‌خبری از نیاز', 'Firm was unaware of the purchase', 7, true);
INSERT INTO market_casereason VALUES (8, 'no-capacity', 'نبود ظرفیت', 'Insufficient capacity', 8, true);
INSERT INTO market_casereason VALUES (9, 'price', 'قیمت', 'Price', 9, true);
SELECT pg_catalog.setval('council_sitepage_id_seq', 4, true);
SELECT pg_catalog.setval('django_migrations_id_seq', 317, true);
SELECT pg_catalog.setval('market_casereason_id_seq', 9, true);
ALTER TABLE ONLY account_emailaddress
    ADD CONSTRAINT account_emailaddress_pkey PRIMARY KEY (id);
ALTER TABLE ONLY account_emailaddress
    ADD CONSTRAINT account_emailaddress_user_id_email_987c8728_uniq UNIQUE (user_id, email);
ALTER TABLE ONLY account_emailconfirmation
    ADD CONSTRAINT account_emailconfirmation_key_key UNIQUE (key);
ALTER TABLE ONLY account_emailconfirmation
    ADD CONSTRAINT account_emailconfirmation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY accounts_cacherow
    ADD CONSTRAINT accounts_cacherow_pkey PRIMARY KEY (cache_key);
ALTER TABLE ONLY accounts_earlieraddress
    ADD CONSTRAINT accounts_earlieraddress_pkey PRIMARY KEY (id);
ALTER TABLE ONLY accounts_lastvisit
    ADD CONSTRAINT accounts_lastvisit_pkey PRIMARY KEY (user_id);
ALTER TABLE ONLY accounts_user
    ADD CONSTRAINT accounts_user_email_key UNIQUE (email);
ALTER TABLE ONLY accounts_user_groups
    ADD CONSTRAINT accounts_user_groups_pkey PRIMARY KEY (id);
ALTER TABLE ONLY accounts_user_groups
    ADD CONSTRAINT accounts_user_groups_user_id_group_id_59c0b32f_uniq UNIQUE (user_id, group_id);
ALTER TABLE ONLY accounts_user
    ADD CONSTRAINT accounts_user_mobile_key UNIQUE (mobile);
ALTER TABLE ONLY accounts_user
    ADD CONSTRAINT accounts_user_pkey PRIMARY KEY (id);
ALTER TABLE ONLY accounts_user_user_permissions
    ADD CONSTRAINT accounts_user_user_permi_user_id_permission_id_2ab516c2_uniq UNIQUE (user_id, permission_id);
ALTER TABLE ONLY accounts_user_user_permissions
    ADD CONSTRAINT accounts_user_user_permissions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY accounts_waitingnote
    ADD CONSTRAINT accounts_waitingnote_pkey PRIMARY KEY (id);
ALTER TABLE ONLY accounts_waitingnote
    ADD CONSTRAINT accounts_waitingnote_user_id_key UNIQUE (user_id);
ALTER TABLE ONLY filing_acknowledgedfinding
    ADD CONSTRAINT acknowledgedfinding_once UNIQUE (check_name, finding_key);
ALTER TABLE ONLY council_actionitem
    ADD CONSTRAINT actionitem_number_once_a_meeting UNIQUE (meeting_id, number);
ALTER TABLE ONLY actionplans_actionplan
    ADD CONSTRAINT actionplan_number_once_a_year UNIQUE (year_id, number);
ALTER TABLE ONLY actionplans_actionplan_partners
    ADD CONSTRAINT actionplans_actionplan_p_actionplan_id_institutio_af4b9cd6_uniq UNIQUE (actionplan_id, institution_id);
ALTER TABLE ONLY actionplans_actionplan_partners
    ADD CONSTRAINT actionplans_actionplan_partners_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_actionplan
    ADD CONSTRAINT actionplans_actionplan_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_actionplan_sections
    ADD CONSTRAINT actionplans_actionplan_s_actionplan_id_section_id_fa8a6f18_uniq UNIQUE (actionplan_id, section_id);
ALTER TABLE ONLY actionplans_actionplan_sections
    ADD CONSTRAINT actionplans_actionplan_sections_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_activity
    ADD CONSTRAINT actionplans_activity_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_baseline
    ADD CONSTRAINT actionplans_baseline_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_baselineactivity
    ADD CONSTRAINT actionplans_baselineactivity_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_baselinetarget
    ADD CONSTRAINT actionplans_baselinetarget_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_baselinewords
    ADD CONSTRAINT actionplans_baselinewords_baseline_id_key UNIQUE (baseline_id);
ALTER TABLE ONLY actionplans_baselinewords
    ADD CONSTRAINT actionplans_baselinewords_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_evidence
    ADD CONSTRAINT actionplans_evidence_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_formerreceipt
    ADD CONSTRAINT actionplans_formerreceipt_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_funding
    ADD CONSTRAINT actionplans_funding_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_historicalactionplan_partners
    ADD CONSTRAINT actionplans_historicalactionplan_partners_pkey PRIMARY KEY (m2m_history_id);
ALTER TABLE ONLY actionplans_historicalactionplan
    ADD CONSTRAINT actionplans_historicalactionplan_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY actionplans_historicalactionplan_sections
    ADD CONSTRAINT actionplans_historicalactionplan_sections_pkey PRIMARY KEY (m2m_history_id);
ALTER TABLE ONLY actionplans_historicalactivity
    ADD CONSTRAINT actionplans_historicalactivity_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY actionplans_historicalfunding
    ADD CONSTRAINT actionplans_historicalfunding_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY actionplans_historicalindicator
    ADD CONSTRAINT actionplans_historicalindicator_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY actionplans_historicalplanproposal
    ADD CONSTRAINT actionplans_historicalplanproposal_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY actionplans_indicator
    ADD CONSTRAINT actionplans_indicator_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_indicatorreading
    ADD CONSTRAINT actionplans_indicatorreading_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_leadreport
    ADD CONSTRAINT actionplans_leadreport_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_monthlock
    ADD CONSTRAINT actionplans_monthlock_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_papercorrection
    ADD CONSTRAINT actionplans_papercorrection_decision_id_key UNIQUE (decision_id);
ALTER TABLE ONLY actionplans_papercorrection
    ADD CONSTRAINT actionplans_papercorrection_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_payment
    ADD CONSTRAINT actionplans_payment_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_paymentreversal
    ADD CONSTRAINT actionplans_paymentreversal_payment_id_key UNIQUE (payment_id);
ALTER TABLE ONLY actionplans_paymentreversal
    ADD CONSTRAINT actionplans_paymentreversal_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_planproposal
    ADD CONSTRAINT actionplans_planproposal_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_progressentry
    ADD CONSTRAINT actionplans_progressentry_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_supervisionvisit_plans
    ADD CONSTRAINT actionplans_supervisionv_supervisionvisit_id_acti_9e2f496d_uniq UNIQUE (supervisionvisit_id, actionplan_id);
ALTER TABLE ONLY actionplans_supervisionvisit
    ADD CONSTRAINT actionplans_supervisionvisit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_supervisionvisit_plans
    ADD CONSTRAINT actionplans_supervisionvisit_plans_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_verification
    ADD CONSTRAINT actionplans_verification_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_visitwithdrawal
    ADD CONSTRAINT actionplans_visitwithdrawal_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_visitwithdrawal
    ADD CONSTRAINT actionplans_visitwithdrawal_visit_id_key UNIQUE (visit_id);
ALTER TABLE ONLY actionplans_activity
    ADD CONSTRAINT activity_number_once_a_plan UNIQUE (plan_id, number);
ALTER TABLE ONLY market_answerpartner
    ADD CONSTRAINT answerpartner_once UNIQUE (answer_id, firm_id);
ALTER TABLE ONLY council_attendance
    ADD CONSTRAINT attendance_seat_once UNIQUE (meeting_id, seat_id);
ALTER TABLE ONLY auth_group
    ADD CONSTRAINT auth_group_name_key UNIQUE (name);
ALTER TABLE ONLY auth_group_permissions
    ADD CONSTRAINT auth_group_permissions_group_id_permission_id_0cd325b0_uniq UNIQUE (group_id, permission_id);
ALTER TABLE ONLY auth_group_permissions
    ADD CONSTRAINT auth_group_permissions_pkey PRIMARY KEY (id);
ALTER TABLE ONLY auth_group
    ADD CONSTRAINT auth_group_pkey PRIMARY KEY (id);
ALTER TABLE ONLY auth_permission
    ADD CONSTRAINT auth_permission_content_type_id_codename_01ab375a_uniq UNIQUE (content_type_id, codename);
ALTER TABLE ONLY auth_permission
    ADD CONSTRAINT auth_permission_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_ballotpaper
    ADD CONSTRAINT ballotpaper_once_a_seat UNIQUE (ballot_id, seat_id);
ALTER TABLE ONLY actionplans_baseline
    ADD CONSTRAINT baseline_version_once UNIQUE (plan_id, version);
ALTER TABLE ONLY actionplans_baselineactivity
    ADD CONSTRAINT baselineactivity_once UNIQUE (baseline_id, activity_id);
ALTER TABLE ONLY actionplans_baselinetarget
    ADD CONSTRAINT baselinetarget_once UNIQUE (baseline_id, indicator_id);
ALTER TABLE ONLY market_buyerapplication
    ADD CONSTRAINT buyerapplication_once UNIQUE (contact, organisation);
ALTER TABLE ONLY market_caseevidence
    ADD CONSTRAINT caseevidence_once UNIQUE (case_id, file_id);
ALTER TABLE ONLY dues_charge
    ADD CONSTRAINT charge_once_a_year UNIQUE (schedule_id, firm_id);
ALTER TABLE ONLY council_cluster
    ADD CONSTRAINT cluster_one_row UNIQUE (is_only);
ALTER TABLE ONLY core_contentchange
    ADD CONSTRAINT core_contentchange_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_actionitem
    ADD CONSTRAINT council_actionitem_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_agendaitem
    ADD CONSTRAINT council_agendaitem_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_agreement
    ADD CONSTRAINT council_agreement_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_attendance
    ADD CONSTRAINT council_attendance_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_ballot
    ADD CONSTRAINT council_ballot_decision_id_key UNIQUE (decision_id);
ALTER TABLE ONLY council_ballot
    ADD CONSTRAINT council_ballot_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_ballotpaper
    ADD CONSTRAINT council_ballotpaper_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_brandversion
    ADD CONSTRAINT council_brandversion_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_cluster
    ADD CONSTRAINT council_cluster_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_comment
    ADD CONSTRAINT council_comment_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_correction
    ADD CONSTRAINT council_correction_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_councilrule
    ADD CONSTRAINT council_councilrule_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_councilrule
    ADD CONSTRAINT council_councilrule_valid_from_key UNIQUE (valid_from);
ALTER TABLE ONLY council_decision
    ADD CONSTRAINT council_decision_number_key UNIQUE (number);
ALTER TABLE ONLY council_decision
    ADD CONSTRAINT council_decision_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_decisionwords
    ADD CONSTRAINT council_decisionwords_pkey PRIMARY KEY (decision_id);
ALTER TABLE ONLY council_editordraft
    ADD CONSTRAINT council_editordraft_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_historicalactionitem
    ADD CONSTRAINT council_historicalactionitem_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY council_historicalagreement
    ADD CONSTRAINT council_historicalagreement_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY council_historicalinstitution
    ADD CONSTRAINT council_historicalinstitution_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY council_historicalmeeting
    ADD CONSTRAINT council_historicalmeeting_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY council_historicalseat
    ADD CONSTRAINT council_historicalseat_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY council_institution
    ADD CONSTRAINT council_institution_key_key UNIQUE (key);
ALTER TABLE ONLY council_institution
    ADD CONSTRAINT council_institution_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_institutionagent
    ADD CONSTRAINT council_institutionagent_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_interest
    ADD CONSTRAINT council_interest_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_invitation
    ADD CONSTRAINT council_invitation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_mailrule
    ADD CONSTRAINT council_mailrule_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_mailrule
    ADD CONSTRAINT council_mailrule_valid_from_key UNIQUE (valid_from);
ALTER TABLE ONLY council_meeting
    ADD CONSTRAINT council_meeting_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_meetingfile
    ADD CONSTRAINT council_meetingfile_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_minutes
    ADD CONSTRAINT council_minutes_meeting_id_key UNIQUE (meeting_id);
ALTER TABLE ONLY council_minutes
    ADD CONSTRAINT council_minutes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_paperminutes
    ADD CONSTRAINT council_paperminutes_decision_id_key UNIQUE (decision_id);
ALTER TABLE ONLY council_paperminutes
    ADD CONSTRAINT council_paperminutes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_programyear
    ADD CONSTRAINT council_programyear_ordinal_key UNIQUE (ordinal);
ALTER TABLE ONLY council_programyear
    ADD CONSTRAINT council_programyear_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_programyear
    ADD CONSTRAINT council_programyear_year_key UNIQUE (year);
ALTER TABLE ONLY council_remark
    ADD CONSTRAINT council_remark_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_revocation
    ADD CONSTRAINT council_revocation_decision_id_key UNIQUE (decision_id);
ALTER TABLE ONLY council_revocation
    ADD CONSTRAINT council_revocation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_seat
    ADD CONSTRAINT council_seat_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_seatelection
    ADD CONSTRAINT council_seatelection_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_section
    ADD CONSTRAINT council_section_order_key UNIQUE ("order");
ALTER TABLE ONLY council_section
    ADD CONSTRAINT council_section_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_sitepage
    ADD CONSTRAINT council_sitepage_name_key UNIQUE (name);
ALTER TABLE ONLY council_sitepage
    ADD CONSTRAINT council_sitepage_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_source
    ADD CONSTRAINT council_source_number_key UNIQUE (number);
ALTER TABLE ONLY council_source
    ADD CONSTRAINT council_source_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_statement
    ADD CONSTRAINT council_statement_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_takenbackminutes
    ADD CONSTRAINT council_takenbackminutes_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_vote
    ADD CONSTRAINT council_vote_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_coursefeedback
    ADD CONSTRAINT coursefeedback_once_a_kind UNIQUE (enrolment_id, kind);
ALTER TABLE ONLY trainings_coursesession
    ADD CONSTRAINT coursesession_once_at_a_time UNIQUE (course_id, day, starts_at);
ALTER TABLE ONLY members_directorycell
    ADD CONSTRAINT directorycell_once UNIQUE (section, capability, city, size);
ALTER TABLE ONLY django_admin_log
    ADD CONSTRAINT django_admin_log_pkey PRIMARY KEY (id);
ALTER TABLE ONLY django_content_type
    ADD CONSTRAINT django_content_type_app_label_model_76bd3d3b_uniq UNIQUE (app_label, model);
ALTER TABLE ONLY django_content_type
    ADD CONSTRAINT django_content_type_pkey PRIMARY KEY (id);
ALTER TABLE ONLY django_migrations
    ADD CONSTRAINT django_migrations_pkey PRIMARY KEY (id);
ALTER TABLE ONLY django_session
    ADD CONSTRAINT django_session_pkey PRIMARY KEY (session_key);
ALTER TABLE ONLY dues_charge
    ADD CONSTRAINT dues_charge_pkey PRIMARY KEY (id);
ALTER TABLE ONLY dues_feeschedule
    ADD CONSTRAINT dues_feeschedule_pkey PRIMARY KEY (id);
ALTER TABLE ONLY dues_feeschedule
    ADD CONSTRAINT dues_feeschedule_year_key UNIQUE (year);
ALTER TABLE ONLY dues_historicalfeeschedule
    ADD CONSTRAINT dues_historicalfeeschedule_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY dues_payment
    ADD CONSTRAINT dues_payment_pkey PRIMARY KEY (id);
ALTER TABLE ONLY dues_publishedpayment
    ADD CONSTRAINT dues_publishedpayment_pkey PRIMARY KEY (id);
ALTER TABLE ONLY dues_receipt
    ADD CONSTRAINT dues_receipt_payment_id_key UNIQUE (payment_id);
ALTER TABLE ONLY dues_receipt
    ADD CONSTRAINT dues_receipt_pkey PRIMARY KEY (id);
ALTER TABLE ONLY dues_reversal
    ADD CONSTRAINT dues_reversal_payment_id_key UNIQUE (payment_id);
ALTER TABLE ONLY dues_reversal
    ADD CONSTRAINT dues_reversal_pkey PRIMARY KEY (id);
ALTER TABLE ONLY accounts_earlieraddress
    ADD CONSTRAINT earlier_address_once UNIQUE (user_id, address);
ALTER TABLE ONLY editions_editionfile
    ADD CONSTRAINT editionfile_once UNIQUE (edition_id, kind, language);
ALTER TABLE ONLY editions_editionnote
    ADD CONSTRAINT editionnote_once UNIQUE (edition_id, kind, subject);
ALTER TABLE ONLY editions_closingreport
    ADD CONSTRAINT editions_closingreport_pkey PRIMARY KEY (id);
ALTER TABLE ONLY editions_closingversion
    ADD CONSTRAINT editions_closingversion_number_key UNIQUE (number);
ALTER TABLE ONLY editions_closingversion
    ADD CONSTRAINT editions_closingversion_pkey PRIMARY KEY (id);
ALTER TABLE ONLY editions_editionfile
    ADD CONSTRAINT editions_editionfile_pkey PRIMARY KEY (id);
ALTER TABLE ONLY editions_editionjob
    ADD CONSTRAINT editions_editionjob_pkey PRIMARY KEY (id);
ALTER TABLE ONLY editions_editionnote
    ADD CONSTRAINT editions_editionnote_pkey PRIMARY KEY (id);
ALTER TABLE ONLY editions_staticcopy
    ADD CONSTRAINT editions_staticcopy_pkey PRIMARY KEY (id);
ALTER TABLE ONLY editions_takenbackedition
    ADD CONSTRAINT editions_takenbackedition_edition_id_key UNIQUE (edition_id);
ALTER TABLE ONLY editions_takenbackedition
    ADD CONSTRAINT editions_takenbackedition_pkey PRIMARY KEY (id);
ALTER TABLE ONLY editions_yearedition
    ADD CONSTRAINT editions_yearedition_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_editordraft
    ADD CONSTRAINT editordraft_one_each UNIQUE (meeting_id, user_id);
ALTER TABLE ONLY trainings_enrolment
    ADD CONSTRAINT enrolment_number_once_a_course UNIQUE (course_id, number);
ALTER TABLE ONLY filing_acknowledgedfinding
    ADD CONSTRAINT filing_acknowledgedfinding_pkey PRIMARY KEY (id);
ALTER TABLE ONLY filing_idempotencykey
    ADD CONSTRAINT filing_idempotencykey_pkey PRIMARY KEY (key);
ALTER TABLE ONLY filing_importbatch
    ADD CONSTRAINT filing_importbatch_pkey PRIMARY KEY (id);
ALTER TABLE ONLY filing_listword
    ADD CONSTRAINT filing_listword_pkey PRIMARY KEY (id);
ALTER TABLE ONLY filing_seal
    ADD CONSTRAINT filing_seal_pkey PRIMARY KEY (id);
ALTER TABLE ONLY filing_seal
    ADD CONSTRAINT filing_seal_root_key UNIQUE (root);
ALTER TABLE ONLY filing_statechange
    ADD CONSTRAINT filing_statechange_pkey PRIMARY KEY (id);
ALTER TABLE ONLY filing_storedfile
    ADD CONSTRAINT filing_storedfile_pkey PRIMARY KEY (id);
ALTER TABLE ONLY filing_valuecorrection
    ADD CONSTRAINT filing_valuecorrection_pkey PRIMARY KEY (id);
ALTER TABLE ONLY filing_withholding
    ADD CONSTRAINT filing_withholding_file_id_key UNIQUE (file_id);
ALTER TABLE ONLY filing_withholding
    ADD CONSTRAINT filing_withholding_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_findingplan
    ADD CONSTRAINT findingplan_once UNIQUE (finding_id, plan_id);
ALTER TABLE ONLY members_firmreturn
    ADD CONSTRAINT firmreturn_once_a_year UNIQUE (firm_id, year_id);
ALTER TABLE ONLY notices_follow
    ADD CONSTRAINT follow_once UNIQUE (follower_id, topic);
ALTER TABLE ONLY notices_follower
    ADD CONSTRAINT follower_once UNIQUE (contact);
ALTER TABLE ONLY handover_assessment
    ADD CONSTRAINT handover_assessment_pkey PRIMARY KEY (id);
ALTER TABLE ONLY handover_assessmentevidence
    ADD CONSTRAINT handover_assessmentevidence_pkey PRIMARY KEY (id);
ALTER TABLE ONLY handover_criterion
    ADD CONSTRAINT handover_criterion_key_key UNIQUE (key);
ALTER TABLE ONLY handover_criterion
    ADD CONSTRAINT handover_criterion_order_key UNIQUE ("order");
ALTER TABLE ONLY handover_criterion
    ADD CONSTRAINT handover_criterion_pkey PRIMARY KEY (id);
ALTER TABLE ONLY handover_duty
    ADD CONSTRAINT handover_duty_number_key UNIQUE (number);
ALTER TABLE ONLY handover_duty
    ADD CONSTRAINT handover_duty_pkey PRIMARY KEY (id);
ALTER TABLE ONLY handover_export
    ADD CONSTRAINT handover_export_pkey PRIMARY KEY (id);
ALTER TABLE ONLY handover_handoverclosing
    ADD CONSTRAINT handover_handoverclosing_decision_id_key UNIQUE (decision_id);
ALTER TABLE ONLY handover_handoverclosing
    ADD CONSTRAINT handover_handoverclosing_pkey PRIMARY KEY (id);
ALTER TABLE ONLY handover_networkofficer
    ADD CONSTRAINT handover_networkofficer_pkey PRIMARY KEY (id);
ALTER TABLE ONLY handover_roletransfer
    ADD CONSTRAINT handover_roletransfer_pkey PRIMARY KEY (id);
ALTER TABLE ONLY ideas_ideaproposal
    ADD CONSTRAINT ideaproposal_once UNIQUE (decision_id, idea_id);
ALTER TABLE ONLY ideas_historicalideacall
    ADD CONSTRAINT ideas_historicalideacall_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY ideas_historicalideacall_sections
    ADD CONSTRAINT ideas_historicalideacall_sections_pkey PRIMARY KEY (m2m_history_id);
ALTER TABLE ONLY ideas_idea
    ADD CONSTRAINT ideas_idea_code_key UNIQUE (code);
ALTER TABLE ONLY ideas_idea
    ADD CONSTRAINT ideas_idea_pkey PRIMARY KEY (id);
ALTER TABLE ONLY ideas_idea_sections
    ADD CONSTRAINT ideas_idea_sections_idea_id_section_id_86017243_uniq UNIQUE (idea_id, section_id);
ALTER TABLE ONLY ideas_idea_sections
    ADD CONSTRAINT ideas_idea_sections_pkey PRIMARY KEY (id);
ALTER TABLE ONLY ideas_ideaattachment
    ADD CONSTRAINT ideas_ideaattachment_pkey PRIMARY KEY (id);
ALTER TABLE ONLY ideas_ideacall
    ADD CONSTRAINT ideas_ideacall_pkey PRIMARY KEY (id);
ALTER TABLE ONLY ideas_ideacall_sections
    ADD CONSTRAINT ideas_ideacall_sections_ideacall_id_section_id_2a3ec3f3_uniq UNIQUE (ideacall_id, section_id);
ALTER TABLE ONLY ideas_ideacall_sections
    ADD CONSTRAINT ideas_ideacall_sections_pkey PRIMARY KEY (id);
ALTER TABLE ONLY ideas_ideacall
    ADD CONSTRAINT ideas_ideacall_slug_key UNIQUE (slug);
ALTER TABLE ONLY ideas_ideadraft
    ADD CONSTRAINT ideas_ideadraft_pkey PRIMARY KEY (id);
ALTER TABLE ONLY ideas_ideaproposal
    ADD CONSTRAINT ideas_ideaproposal_pkey PRIMARY KEY (id);
ALTER TABLE ONLY ideas_ideascore
    ADD CONSTRAINT ideas_ideascore_pkey PRIMARY KEY (id);
ALTER TABLE ONLY ideas_ideascore
    ADD CONSTRAINT ideascore_once_a_scorer UNIQUE (idea_id, scorer_id);
ALTER TABLE ONLY actionplans_indicator
    ADD CONSTRAINT indicator_number_once_a_plan UNIQUE (plan_id, number);
ALTER TABLE ONLY council_interest
    ADD CONSTRAINT interest_once_an_item UNIQUE (agenda_item_id, attendance_id);
ALTER TABLE ONLY council_invitation
    ADD CONSTRAINT invitation_once_a_round UNIQUE (meeting_id, seat_id, round);
ALTER TABLE ONLY filing_listword
    ADD CONSTRAINT listword_once UNIQUE (of, "column", word);
ALTER TABLE ONLY market_answerpartner
    ADD CONSTRAINT market_answerpartner_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_buyerapplication
    ADD CONSTRAINT market_buyerapplication_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_caseevidence
    ADD CONSTRAINT market_caseevidence_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_casefigures
    ADD CONSTRAINT market_casefigures_number_key UNIQUE (number);
ALTER TABLE ONLY market_casefigures
    ADD CONSTRAINT market_casefigures_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_casereason
    ADD CONSTRAINT market_casereason_key_key UNIQUE (key);
ALTER TABLE ONLY market_casereason
    ADD CONSTRAINT market_casereason_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_finding
    ADD CONSTRAINT market_finding_number_key UNIQUE (number);
ALTER TABLE ONLY market_finding
    ADD CONSTRAINT market_finding_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_findingplan
    ADD CONSTRAINT market_findingplan_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_historicalfinding
    ADD CONSTRAINT market_historicalfinding_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY market_need_capabilities
    ADD CONSTRAINT market_need_capabilities_need_id_capability_id_a090eba3_uniq UNIQUE (need_id, capability_id);
ALTER TABLE ONLY market_need_capabilities
    ADD CONSTRAINT market_need_capabilities_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_need
    ADD CONSTRAINT market_need_case_id_key UNIQUE (case_id);
ALTER TABLE ONLY market_need
    ADD CONSTRAINT market_need_number_key UNIQUE (number);
ALTER TABLE ONLY market_need
    ADD CONSTRAINT market_need_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_need_sections
    ADD CONSTRAINT market_need_sections_need_id_section_id_494c82f5_uniq UNIQUE (need_id, section_id);
ALTER TABLE ONLY market_need_sections
    ADD CONSTRAINT market_need_sections_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_needaddendum
    ADD CONSTRAINT market_needaddendum_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_needanswer
    ADD CONSTRAINT market_needanswer_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_needletters
    ADD CONSTRAINT market_needletters_firm_id_key UNIQUE (firm_id);
ALTER TABLE ONLY market_needletters
    ADD CONSTRAINT market_needletters_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_needquestion
    ADD CONSTRAINT market_needquestion_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_procurementcase
    ADD CONSTRAINT market_procurementcase_code_key UNIQUE (code);
ALTER TABLE ONLY market_procurementcase
    ADD CONSTRAINT market_procurementcase_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_procurementcase_reasons
    ADD CONSTRAINT market_procurementcase_r_procurementcase_id_caser_b567c792_uniq UNIQUE (procurementcase_id, casereason_id);
ALTER TABLE ONLY market_procurementcase_reasons
    ADD CONSTRAINT market_procurementcase_reasons_pkey PRIMARY KEY (id);
ALTER TABLE ONLY council_meeting
    ADD CONSTRAINT meeting_number_once_a_year UNIQUE (year_id, number);
ALTER TABLE ONLY members_approvaljob
    ADD CONSTRAINT members_approvaljob_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_capability
    ADD CONSTRAINT members_capability_key_key UNIQUE (key);
ALTER TABLE ONLY members_capability
    ADD CONSTRAINT members_capability_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_directorycell
    ADD CONSTRAINT members_directorycell_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_directoryentry_capabilities
    ADD CONSTRAINT members_directoryentry_c_directoryentry_id_capabi_68681ece_uniq UNIQUE (directoryentry_id, capability_id);
ALTER TABLE ONLY members_directoryentry_capabilities
    ADD CONSTRAINT members_directoryentry_capabilities_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_directoryentry
    ADD CONSTRAINT members_directoryentry_pkey PRIMARY KEY (firm_id);
ALTER TABLE ONLY members_directoryentry_sections
    ADD CONSTRAINT members_directoryentry_s_directoryentry_id_sectio_8ca42305_uniq UNIQUE (directoryentry_id, section_id);
ALTER TABLE ONLY members_directoryentry_sections
    ADD CONSTRAINT members_directoryentry_sections_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_directoryentry
    ADD CONSTRAINT members_directoryentry_slug_key UNIQUE (slug);
ALTER TABLE ONLY members_enquiry
    ADD CONSTRAINT members_enquiry_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_enquiryreply
    ADD CONSTRAINT members_enquiryreply_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_exportjob
    ADD CONSTRAINT members_exportjob_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_firm_capabilities
    ADD CONSTRAINT members_firm_capabilities_firm_id_capability_id_7979de5e_uniq UNIQUE (firm_id, capability_id);
ALTER TABLE ONLY members_firm_capabilities
    ADD CONSTRAINT members_firm_capabilities_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_firm
    ADD CONSTRAINT members_firm_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_firm_sections
    ADD CONSTRAINT members_firm_sections_firm_id_section_id_d33003c2_uniq UNIQUE (firm_id, section_id);
ALTER TABLE ONLY members_firm_sections
    ADD CONSTRAINT members_firm_sections_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_firm
    ADD CONSTRAINT members_firm_slug_key UNIQUE (slug);
ALTER TABLE ONLY members_firm
    ADD CONSTRAINT members_firm_tracking_code_key UNIQUE (tracking_code);
ALTER TABLE ONLY members_firmchange
    ADD CONSTRAINT members_firmchange_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_firmdocument
    ADD CONSTRAINT members_firmdocument_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_firmreturn
    ADD CONSTRAINT members_firmreturn_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_firmreview
    ADD CONSTRAINT members_firmreview_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_historicalfirm_capabilities
    ADD CONSTRAINT members_historicalfirm_capabilities_pkey PRIMARY KEY (m2m_history_id);
ALTER TABLE ONLY members_historicalfirm
    ADD CONSTRAINT members_historicalfirm_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY members_historicalfirm_sections
    ADD CONSTRAINT members_historicalfirm_sections_pkey PRIMARY KEY (m2m_history_id);
ALTER TABLE ONLY members_historicalfirmreturn
    ADD CONSTRAINT members_historicalfirmreturn_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY members_importjob
    ADD CONSTRAINT members_importjob_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_jointaction_firms
    ADD CONSTRAINT members_jointaction_firms_jointaction_id_firm_id_c4095760_uniq UNIQUE (jointaction_id, firm_id);
ALTER TABLE ONLY members_jointaction_firms
    ADD CONSTRAINT members_jointaction_firms_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_jointaction
    ADD CONSTRAINT members_jointaction_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_membershipgap
    ADD CONSTRAINT members_membershipgap_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_network
    ADD CONSTRAINT members_network_key_key UNIQUE (key);
ALTER TABLE ONLY members_network
    ADD CONSTRAINT members_network_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_networkmember
    ADD CONSTRAINT members_networkmember_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_publishedreturn
    ADD CONSTRAINT members_publishedreturn_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_registrationdraft
    ADD CONSTRAINT members_registrationdraft_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_representative
    ADD CONSTRAINT members_representative_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_representativeinvitation
    ADD CONSTRAINT members_representativeinvitation_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_returnround
    ADD CONSTRAINT members_returnround_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_returnround
    ADD CONSTRAINT members_returnround_year_id_key UNIQUE (year_id);
ALTER TABLE ONLY members_reviewreason
    ADD CONSTRAINT members_reviewreason_key_key UNIQUE (key);
ALTER TABLE ONLY members_reviewreason
    ADD CONSTRAINT members_reviewreason_pkey PRIMARY KEY (id);
ALTER TABLE ONLY members_verdictballot
    ADD CONSTRAINT members_verdictballot_pkey PRIMARY KEY (id);
ALTER TABLE ONLY mfa_authenticator
    ADD CONSTRAINT mfa_authenticator_pkey PRIMARY KEY (id);
ALTER TABLE ONLY market_needanswer
    ADD CONSTRAINT needanswer_one_of_a_firm UNIQUE (need_id, firm_id);
ALTER TABLE ONLY notices_noticereply
    ADD CONSTRAINT noticereply_once UNIQUE (notice_id, firm_id);
ALTER TABLE ONLY notices_follow
    ADD CONSTRAINT notices_follow_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notices_follower
    ADD CONSTRAINT notices_follower_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notices_notice
    ADD CONSTRAINT notices_notice_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notices_noticereply
    ADD CONSTRAINT notices_noticereply_pkey PRIMARY KEY (id);
ALTER TABLE ONLY notices_noticestop
    ADD CONSTRAINT notices_noticestop_firm_id_key UNIQUE (firm_id);
ALTER TABLE ONLY notices_noticestop
    ADD CONSTRAINT notices_noticestop_pkey PRIMARY KEY (id);
ALTER TABLE ONLY actionplans_planproposal
    ADD CONSTRAINT planproposal_once UNIQUE (decision_id, plan_id);
ALTER TABLE ONLY post_channelstate
    ADD CONSTRAINT post_channelstate_channel_key UNIQUE (channel);
ALTER TABLE ONLY post_channelstate
    ADD CONSTRAINT post_channelstate_pkey PRIMARY KEY (id);
ALTER TABLE ONLY post_message
    ADD CONSTRAINT post_message_key_key UNIQUE (key);
ALTER TABLE ONLY post_message
    ADD CONSTRAINT post_message_pkey PRIMARY KEY (id);
ALTER TABLE ONLY post_setaside
    ADD CONSTRAINT post_setaside_pkey PRIMARY KEY (id);
ALTER TABLE ONLY post_shortlink
    ADD CONSTRAINT post_shortlink_code_hash_key UNIQUE (code_hash);
ALTER TABLE ONLY post_shortlink
    ADD CONSTRAINT post_shortlink_pkey PRIMARY KEY (id);
ALTER TABLE ONLY post_signoflife
    ADD CONSTRAINT post_signoflife_name_key UNIQUE (name);
ALTER TABLE ONLY post_signoflife
    ADD CONSTRAINT post_signoflife_pkey PRIMARY KEY (id);
ALTER TABLE ONLY reach_jointactionplan
    ADD CONSTRAINT reach_jointactionplan_action_id_key UNIQUE (action_id);
ALTER TABLE ONLY reach_jointactionplan
    ADD CONSTRAINT reach_jointactionplan_pkey PRIMARY KEY (id);
ALTER TABLE ONLY reach_visit
    ADD CONSTRAINT reach_visit_pkey PRIMARY KEY (id);
ALTER TABLE ONLY reports_newsitem
    ADD CONSTRAINT reports_newsitem_pkey PRIMARY KEY (id);
ALTER TABLE ONLY reports_priceindex
    ADD CONSTRAINT reports_priceindex_pkey PRIMARY KEY (id);
ALTER TABLE ONLY reports_priceindex
    ADD CONSTRAINT reports_priceindex_year_id_key UNIQUE (year_id);
ALTER TABLE ONLY filing_seal
    ADD CONSTRAINT seal_one_per_previous UNIQUE (previous);
ALTER TABLE ONLY search_portalpage
    ADD CONSTRAINT search_portalpage_name_key UNIQUE (name);
ALTER TABLE ONLY search_portalpage
    ADD CONSTRAINT search_portalpage_pkey PRIMARY KEY (id);
ALTER TABLE ONLY search_searchentry
    ADD CONSTRAINT search_searchentry_pkey PRIMARY KEY (id);
ALTER TABLE ONLY search_searchentry
    ADD CONSTRAINT searchentry_once UNIQUE (kind, "row");
ALTER TABLE ONLY trainings_sessionattendance
    ADD CONSTRAINT sessionattendance_once_a_session UNIQUE (session_id, enrolment_id);
ALTER TABLE ONLY post_setaside
    ADD CONSTRAINT set_aside_once UNIQUE (job, "row");
ALTER TABLE ONLY council_statement
    ADD CONSTRAINT statement_order_once UNIQUE (source_id, "order");
ALTER TABLE ONLY trainings_application
    ADD CONSTRAINT trainings_application_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_applicationreply
    ADD CONSTRAINT trainings_applicationreply_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_certificate
    ADD CONSTRAINT trainings_certificate_code_key UNIQUE (code);
ALTER TABLE ONLY trainings_certificate
    ADD CONSTRAINT trainings_certificate_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_certificatejob
    ADD CONSTRAINT trainings_certificatejob_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_course_capabilities
    ADD CONSTRAINT trainings_course_capabil_course_id_capability_id_0dca23c1_uniq UNIQUE (course_id, capability_id);
ALTER TABLE ONLY trainings_course_capabilities
    ADD CONSTRAINT trainings_course_capabilities_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_course
    ADD CONSTRAINT trainings_course_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_course_sections
    ADD CONSTRAINT trainings_course_sections_course_id_section_id_45b33cf2_uniq UNIQUE (course_id, section_id);
ALTER TABLE ONLY trainings_course_sections
    ADD CONSTRAINT trainings_course_sections_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_course
    ADD CONSTRAINT trainings_course_slug_key UNIQUE (slug);
ALTER TABLE ONLY trainings_coursefeedback
    ADD CONSTRAINT trainings_coursefeedback_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_coursesession
    ADD CONSTRAINT trainings_coursesession_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_courseterms
    ADD CONSTRAINT trainings_courseterms_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_enrolment
    ADD CONSTRAINT trainings_enrolment_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_enrolmentrequest
    ADD CONSTRAINT trainings_enrolmentrequest_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_historicalcourse
    ADD CONSTRAINT trainings_historicalcourse_pkey PRIMARY KEY (history_id);
ALTER TABLE ONLY trainings_learner
    ADD CONSTRAINT trainings_learner_email_key UNIQUE (email);
ALTER TABLE ONLY trainings_learner
    ADD CONSTRAINT trainings_learner_mobile_key UNIQUE (mobile);
ALTER TABLE ONLY trainings_learner
    ADD CONSTRAINT trainings_learner_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_learner
    ADD CONSTRAINT trainings_learner_user_id_key UNIQUE (user_id);
ALTER TABLE ONLY trainings_publishedhires
    ADD CONSTRAINT trainings_publishedhires_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_sessionattendance
    ADD CONSTRAINT trainings_sessionattendance_pkey PRIMARY KEY (id);
ALTER TABLE ONLY trainings_vacancy
    ADD CONSTRAINT trainings_vacancy_number_key UNIQUE (number);
ALTER TABLE ONLY trainings_vacancy
    ADD CONSTRAINT trainings_vacancy_pkey PRIMARY KEY (id);
ALTER TABLE ONLY usersessions_usersession
    ADD CONSTRAINT usersessions_usersession_pkey PRIMARY KEY (id);
ALTER TABLE ONLY usersessions_usersession
    ADD CONSTRAINT usersessions_usersession_session_key_key UNIQUE (session_key);
ALTER TABLE ONLY members_verdictballot
    ADD CONSTRAINT verdictballot_once UNIQUE (round_id, firm_id);
ALTER TABLE ONLY council_vote
    ADD CONSTRAINT vote_once_a_seat UNIQUE (decision_id, seat_id);
ALTER TABLE ONLY filing_withholding
    ADD CONSTRAINT withholding_once UNIQUE (model, row_id);
ALTER TABLE ONLY editions_yearedition
    ADD CONSTRAINT yearedition_number_once_a_year UNIQUE (year_id, number);
CREATE INDEX account_emailaddress_email_03be32b2 ON account_emailaddress USING btree (email);
CREATE INDEX account_emailaddress_email_03be32b2_like ON account_emailaddress USING btree (email varchar_pattern_ops);
CREATE INDEX account_emailaddress_user_id_2c513194 ON account_emailaddress USING btree (user_id);
CREATE INDEX account_emailconfirmation_email_address_id_5b7f8c58 ON account_emailconfirmation USING btree (email_address_id);
CREATE INDEX account_emailconfirmation_key_f43612bd_like ON account_emailconfirmation USING btree (key varchar_pattern_ops);
CREATE INDEX accounts_cacherow_cache_key_71351043_like ON accounts_cacherow USING btree (cache_key varchar_pattern_ops);
CREATE INDEX accounts_cacherow_expires_7a0a821d ON accounts_cacherow USING btree (expires);
CREATE INDEX accounts_earlieraddress_user_id_5d440925 ON accounts_earlieraddress USING btree (user_id);
CREATE INDEX accounts_user_email_b2644a56_like ON accounts_user USING btree (email varchar_pattern_ops);
CREATE INDEX accounts_user_groups_group_id_bd11a704 ON accounts_user_groups USING btree (group_id);
CREATE INDEX accounts_user_groups_user_id_52b62117 ON accounts_user_groups USING btree (user_id);
CREATE INDEX accounts_user_mobile_68a76a25_like ON accounts_user USING btree (mobile varchar_pattern_ops);
CREATE INDEX accounts_user_sort_text_d01c8627 ON accounts_user USING btree (sort_text);
CREATE INDEX accounts_user_sort_text_d01c8627_like ON accounts_user USING btree (sort_text varchar_pattern_ops);
CREATE INDEX accounts_user_user_permissions_permission_id_113bb443 ON accounts_user_user_permissions USING btree (permission_id);
CREATE INDEX accounts_user_user_permissions_user_id_e4f0a161 ON accounts_user_user_permissions USING btree (user_id);
CREATE INDEX actionplans_actionplan_approved_by_id_e989c780 ON actionplans_actionplan USING btree (approved_by_id);
CREATE INDEX actionplans_actionplan_copied_from_id_af4781b7 ON actionplans_actionplan USING btree (copied_from_id);
CREATE INDEX actionplans_actionplan_lead_id_19d59286 ON actionplans_actionplan USING btree (lead_id);
CREATE INDEX actionplans_actionplan_partners_actionplan_id_37c41b9b ON actionplans_actionplan_partners USING btree (actionplan_id);
CREATE INDEX actionplans_actionplan_partners_institution_id_b1325e5d ON actionplans_actionplan_partners USING btree (institution_id);
CREATE INDEX actionplans_actionplan_sections_actionplan_id_3b3f8048 ON actionplans_actionplan_sections USING btree (actionplan_id);
CREATE INDEX actionplans_actionplan_sections_section_id_6ae3abd4 ON actionplans_actionplan_sections USING btree (section_id);
CREATE INDEX actionplans_actionplan_state_a9e67d71 ON actionplans_actionplan USING btree (state);
CREATE INDEX actionplans_actionplan_state_a9e67d71_like ON actionplans_actionplan USING btree (state varchar_pattern_ops);
CREATE INDEX actionplans_actionplan_stopped_by_id_072ae8a3 ON actionplans_actionplan USING btree (stopped_by_id);
CREATE INDEX actionplans_actionplan_year_id_d48de4df ON actionplans_actionplan USING btree (year_id);
CREATE INDEX actionplans_activity_continues_id_e283078c ON actionplans_activity USING btree (continues_id);
CREATE INDEX actionplans_activity_plan_id_8fae34b7 ON actionplans_activity USING btree (plan_id);
CREATE INDEX actionplans_baseline_decision_id_e9b74cd6 ON actionplans_baseline USING btree (decision_id);
CREATE INDEX actionplans_baseline_plan_id_53be4547 ON actionplans_baseline USING btree (plan_id);
CREATE INDEX actionplans_baselineactivity_activity_id_23201dbb ON actionplans_baselineactivity USING btree (activity_id);
CREATE INDEX actionplans_baselineactivity_baseline_id_6e51e759 ON actionplans_baselineactivity USING btree (baseline_id);
CREATE INDEX actionplans_baselinetarget_baseline_id_6640c08d ON actionplans_baselinetarget USING btree (baseline_id);
CREATE INDEX actionplans_baselinetarget_indicator_id_3472ad41 ON actionplans_baselinetarget USING btree (indicator_id);
CREATE INDEX actionplans_evidence_added_by_id_f0d35e6f ON actionplans_evidence USING btree (added_by_id);
CREATE INDEX actionplans_evidence_entry_id_de8345ab ON actionplans_evidence USING btree (entry_id);
CREATE INDEX actionplans_evidence_file_id_c50abe1b ON actionplans_evidence USING btree (file_id);
CREATE INDEX actionplans_evidence_reading_id_16cc01ec ON actionplans_evidence USING btree (reading_id);
CREATE INDEX actionplans_evidence_thumbnail_id_725df0fe ON actionplans_evidence USING btree (thumbnail_id);
CREATE INDEX actionplans_formerreceipt_by_id_0b184bc3 ON actionplans_formerreceipt USING btree (by_id);
CREATE INDEX actionplans_formerreceipt_file_id_fb190d06 ON actionplans_formerreceipt USING btree (file_id);
CREATE INDEX actionplans_formerreceipt_payment_id_4e1db80b ON actionplans_formerreceipt USING btree (payment_id);
CREATE INDEX actionplans_funding_decision_id_aa621e2c ON actionplans_funding USING btree (decision_id);
CREATE INDEX actionplans_funding_institution_id_5ad54ecc ON actionplans_funding USING btree (institution_id);
CREATE INDEX actionplans_funding_plan_id_0bb96283 ON actionplans_funding USING btree (plan_id);
CREATE INDEX actionplans_historicalacti_actionplan_id_03ec0143 ON actionplans_historicalactionplan_partners USING btree (actionplan_id);
CREATE INDEX actionplans_historicalacti_actionplan_id_58e9d136 ON actionplans_historicalactionplan_sections USING btree (actionplan_id);
CREATE INDEX actionplans_historicalacti_institution_id_a4672541 ON actionplans_historicalactionplan_partners USING btree (institution_id);
CREATE INDEX actionplans_historicalactionplan_approved_by_id_7408d11b ON actionplans_historicalactionplan USING btree (approved_by_id);
CREATE INDEX actionplans_historicalactionplan_history_date_7ba09d67 ON actionplans_historicalactionplan USING btree (history_date);
CREATE INDEX actionplans_historicalactionplan_history_user_id_ba184875 ON actionplans_historicalactionplan USING btree (history_user_id);
CREATE INDEX actionplans_historicalactionplan_id_3da9c7fb ON actionplans_historicalactionplan USING btree (id);
CREATE INDEX actionplans_historicalactionplan_lead_id_39d77153 ON actionplans_historicalactionplan USING btree (lead_id);
CREATE INDEX actionplans_historicalactionplan_partners_history_id_1ecf95a8 ON actionplans_historicalactionplan_partners USING btree (history_id);
CREATE INDEX actionplans_historicalactionplan_partners_id_9ab487c5 ON actionplans_historicalactionplan_partners USING btree (id);
CREATE INDEX actionplans_historicalactionplan_sections_history_id_43b8f829 ON actionplans_historicalactionplan_sections USING btree (history_id);
CREATE INDEX actionplans_historicalactionplan_sections_id_2771771e ON actionplans_historicalactionplan_sections USING btree (id);
CREATE INDEX actionplans_historicalactionplan_sections_section_id_3310d653 ON actionplans_historicalactionplan_sections USING btree (section_id);
CREATE INDEX actionplans_historicalactionplan_state_7ab0359e ON actionplans_historicalactionplan USING btree (state);
CREATE INDEX actionplans_historicalactionplan_state_7ab0359e_like ON actionplans_historicalactionplan USING btree (state varchar_pattern_ops);
CREATE INDEX actionplans_historicalactionplan_stopped_by_id_4fc217ed ON actionplans_historicalactionplan USING btree (stopped_by_id);
CREATE INDEX actionplans_historicalactionplan_year_id_6ab67a91 ON actionplans_historicalactionplan USING btree (year_id);
CREATE INDEX actionplans_historicalactivity_continues_id_c312b628 ON actionplans_historicalactivity USING btree (continues_id);
CREATE INDEX actionplans_historicalactivity_history_date_bc70556e ON actionplans_historicalactivity USING btree (history_date);
CREATE INDEX actionplans_historicalactivity_history_user_id_828af19a ON actionplans_historicalactivity USING btree (history_user_id);
CREATE INDEX actionplans_historicalactivity_id_90d18412 ON actionplans_historicalactivity USING btree (id);
CREATE INDEX actionplans_historicalactivity_plan_id_45d88c8d ON actionplans_historicalactivity USING btree (plan_id);
CREATE INDEX actionplans_historicalfunding_decision_id_2eb48f2e ON actionplans_historicalfunding USING btree (decision_id);
CREATE INDEX actionplans_historicalfunding_history_date_540a8ec0 ON actionplans_historicalfunding USING btree (history_date);
CREATE INDEX actionplans_historicalfunding_history_user_id_aa8fda16 ON actionplans_historicalfunding USING btree (history_user_id);
CREATE INDEX actionplans_historicalfunding_id_0480d72c ON actionplans_historicalfunding USING btree (id);
CREATE INDEX actionplans_historicalfunding_institution_id_f59d085d ON actionplans_historicalfunding USING btree (institution_id);
CREATE INDEX actionplans_historicalfunding_plan_id_1754d12f ON actionplans_historicalfunding USING btree (plan_id);
CREATE INDEX actionplans_historicalindicator_history_date_9cad8e4a ON actionplans_historicalindicator USING btree (history_date);
CREATE INDEX actionplans_historicalindicator_history_user_id_f4b080fa ON actionplans_historicalindicator USING btree (history_user_id);
CREATE INDEX actionplans_historicalindicator_id_68be8194 ON actionplans_historicalindicator USING btree (id);
CREATE INDEX actionplans_historicalindicator_plan_id_12e32a31 ON actionplans_historicalindicator USING btree (plan_id);
CREATE INDEX actionplans_historicalplanproposal_decision_id_bb12a09a ON actionplans_historicalplanproposal USING btree (decision_id);
CREATE INDEX actionplans_historicalplanproposal_history_date_97deeeb2 ON actionplans_historicalplanproposal USING btree (history_date);
CREATE INDEX actionplans_historicalplanproposal_history_user_id_8f28fcf4 ON actionplans_historicalplanproposal USING btree (history_user_id);
CREATE INDEX actionplans_historicalplanproposal_id_b3f2fed8 ON actionplans_historicalplanproposal USING btree (id);
CREATE INDEX actionplans_historicalplanproposal_plan_id_3ca1a343 ON actionplans_historicalplanproposal USING btree (plan_id);
CREATE INDEX actionplans_indicator_copied_from_id_ca0ef893 ON actionplans_indicator USING btree (copied_from_id);
CREATE INDEX actionplans_indicator_plan_id_9edf17cb ON actionplans_indicator USING btree (plan_id);
CREATE INDEX actionplans_indicator_replaces_id_a5563d14 ON actionplans_indicator USING btree (replaces_id);
CREATE INDEX actionplans_indicatorreading_indicator_id_1a8dd93c ON actionplans_indicatorreading USING btree (indicator_id);
CREATE INDEX actionplans_indicatorreading_recorded_by_id_1e861422 ON actionplans_indicatorreading USING btree (recorded_by_id);
CREATE INDEX actionplans_leadreport_activity_id_f558785c ON actionplans_leadreport USING btree (activity_id);
CREATE INDEX actionplans_leadreport_answered_by_id_d0ebeb41 ON actionplans_leadreport USING btree (answered_by_id);
CREATE INDEX actionplans_leadreport_entry_id_90fb0c37 ON actionplans_leadreport USING btree (entry_id);
CREATE INDEX actionplans_leadreport_file_id_1386aa19 ON actionplans_leadreport USING btree (file_id);
CREATE INDEX actionplans_leadreport_indicator_id_8e3493eb ON actionplans_leadreport USING btree (indicator_id);
CREATE INDEX actionplans_leadreport_institution_id_6ad03641 ON actionplans_leadreport USING btree (institution_id);
CREATE INDEX actionplans_leadreport_reading_id_54597dc9 ON actionplans_leadreport USING btree (reading_id);
CREATE INDEX actionplans_leadreport_sent_by_id_2fb3deff ON actionplans_leadreport USING btree (sent_by_id);
CREATE INDEX actionplans_monthlock_by_id_21aafcc5 ON actionplans_monthlock USING btree (by_id);
CREATE INDEX actionplans_monthlock_year_id_474f27a9 ON actionplans_monthlock USING btree (year_id);
CREATE INDEX actionplans_papercorrection_original_id_ee98d99e ON actionplans_papercorrection USING btree (original_id);
CREATE INDEX actionplans_papercorrection_plan_id_4b948d47 ON actionplans_papercorrection USING btree (plan_id);
CREATE INDEX actionplans_papercorrection_recorded_by_id_f2ceffdb ON actionplans_papercorrection USING btree (recorded_by_id);
CREATE INDEX actionplans_papercorrection_reviewed_by_id_4c74fda0 ON actionplans_papercorrection USING btree (reviewed_by_id);
CREATE INDEX actionplans_papercorrection_scan_id_7fa32272 ON actionplans_papercorrection USING btree (scan_id);
CREATE INDEX actionplans_papercorrection_year_id_8bb8f079 ON actionplans_papercorrection USING btree (year_id);
CREATE INDEX actionplans_payment_file_id_b58124cb ON actionplans_payment USING btree (file_id);
CREATE INDEX actionplans_payment_funding_id_1effbe5b ON actionplans_payment USING btree (funding_id);
CREATE INDEX actionplans_payment_recorded_by_id_dfbd457e ON actionplans_payment USING btree (recorded_by_id);
CREATE INDEX actionplans_paymentreversal_by_id_c4cc150a ON actionplans_paymentreversal USING btree (by_id);
CREATE INDEX actionplans_planproposal_decision_id_c98721fc ON actionplans_planproposal USING btree (decision_id);
CREATE INDEX actionplans_planproposal_plan_id_d0449655 ON actionplans_planproposal USING btree (plan_id);
CREATE INDEX actionplans_progressentry_activity_id_d81b38f9 ON actionplans_progressentry USING btree (activity_id);
CREATE INDEX actionplans_progressentry_recorded_by_id_c3bd50f2 ON actionplans_progressentry USING btree (recorded_by_id);
CREATE INDEX actionplans_supervisionvisit_by_id_cb730697 ON actionplans_supervisionvisit USING btree (by_id);
CREATE INDEX actionplans_supervisionvisit_file_id_d43b70f5 ON actionplans_supervisionvisit USING btree (file_id);
CREATE INDEX actionplans_supervisionvisit_plans_actionplan_id_848cc418 ON actionplans_supervisionvisit_plans USING btree (actionplan_id);
CREATE INDEX actionplans_supervisionvisit_plans_supervisionvisit_id_da45924e ON actionplans_supervisionvisit_plans USING btree (supervisionvisit_id);
CREATE INDEX actionplans_supervisionvisit_year_id_d00f6555 ON actionplans_supervisionvisit USING btree (year_id);
CREATE INDEX actionplans_verification_by_id_3e2653a9 ON actionplans_verification USING btree (by_id);
CREATE INDEX actionplans_verification_entry_id_cb8afebb ON actionplans_verification USING btree (entry_id);
CREATE INDEX actionplans_verification_reading_id_57185bcc ON actionplans_verification USING btree (reading_id);
CREATE INDEX actionplans_verification_visit_id_d2b98fac ON actionplans_verification USING btree (visit_id);
CREATE UNIQUE INDEX application_one_of_an_address ON trainings_application USING btree (vacancy_id, contact) WHERE ((addition_to_id IS NULL) AND (sent_at IS NOT NULL));
CREATE UNIQUE INDEX approvaljob_one_at_a_time ON members_approvaljob USING btree (source_id) WHERE ((state)::text = ANY ((ARRAY['waiting'::character varying, 'running'::character varying])::text[]));
CREATE INDEX assessment_newest ON handover_assessment USING btree (criterion_id, as_of DESC, id DESC);
CREATE INDEX auth_group_name_a6ea08ec_like ON auth_group USING btree (name varchar_pattern_ops);
CREATE INDEX auth_group_permissions_group_id_b120cbf9 ON auth_group_permissions USING btree (group_id);
CREATE INDEX auth_group_permissions_permission_id_84c5c92e ON auth_group_permissions USING btree (permission_id);
CREATE INDEX auth_permission_content_type_id_2f476e4b ON auth_permission USING btree (content_type_id);
CREATE INDEX case_filer ON market_procurementcase USING btree (filer_key, filed_at);
CREATE INDEX case_need_number ON market_procurementcase USING btree (need_number);
CREATE INDEX case_published ON market_procurementcase USING btree (state, batch, winner);
CREATE INDEX case_released ON market_procurementcase USING btree (state, decided_on DESC) WHERE (names_buyer OR names_firm);
CREATE INDEX certificate_counted ON trainings_certificate USING btree (enrolment_id, revoked_at);
CREATE UNIQUE INDEX certificate_one_valid_an_enrolment ON trainings_certificate USING btree (enrolment_id) WHERE (revoked_at IS NULL);
CREATE INDEX council_actionitem_agenda_item_id_1c4ba018 ON council_actionitem USING btree (agenda_item_id);
CREATE INDEX council_actionitem_decision_id_7c8239f0 ON council_actionitem USING btree (decision_id);
CREATE INDEX council_actionitem_due_on_23d91233 ON council_actionitem USING btree (due_on);
CREATE INDEX council_actionitem_institution_id_839781e7 ON council_actionitem USING btree (institution_id);
CREATE INDEX council_actionitem_meeting_id_f6726fea ON council_actionitem USING btree (meeting_id);
CREATE INDEX council_actionitem_reported_by_id_ba49ff5d ON council_actionitem USING btree (reported_by_id);
CREATE INDEX council_actionitem_seat_id_bd43da3c ON council_actionitem USING btree (seat_id);
CREATE INDEX council_agendaitem_carried_from_id_2406c591 ON council_agendaitem USING btree (carried_from_id);
CREATE INDEX council_agendaitem_draft_year_id_cec8fe05 ON council_agendaitem USING btree (draft_year_id);
CREATE INDEX council_agendaitem_meeting_id_8af45437 ON council_agendaitem USING btree (meeting_id);
CREATE INDEX council_agendaitem_thread_9546e62f ON council_agendaitem USING btree (thread);
CREATE INDEX council_agreement_file_id_444e8c21 ON council_agreement USING btree (file_id);
CREATE INDEX council_agreement_institution_id_e16fd8d3 ON council_agreement USING btree (institution_id);
CREATE INDEX council_attendance_institution_id_85138948 ON council_attendance USING btree (institution_id);
CREATE INDEX council_attendance_meeting_id_a77df384 ON council_attendance USING btree (meeting_id);
CREATE INDEX council_attendance_seat_id_6e717746 ON council_attendance USING btree (seat_id);
CREATE INDEX council_ballot_rule_id_f7d04e61 ON council_ballot USING btree (rule_id);
CREATE INDEX council_ballot_sent_by_id_3e28e1d6 ON council_ballot USING btree (sent_by_id);
CREATE INDEX council_ballotpaper_ballot_id_19a6dcd8 ON council_ballotpaper USING btree (ballot_id);
CREATE INDEX council_ballotpaper_message_id_f461a44d ON council_ballotpaper USING btree (message_id);
CREATE INDEX council_ballotpaper_recorded_by_id_3cfe67a2 ON council_ballotpaper USING btree (recorded_by_id);
CREATE INDEX council_ballotpaper_seat_id_f68a652f ON council_ballotpaper USING btree (seat_id);
CREATE INDEX council_brandversion_logo_id_528d98a7 ON council_brandversion USING btree (logo_id);
CREATE INDEX council_cluster_host_institution_id_a9a2c8be ON council_cluster USING btree (host_institution_id);
CREATE INDEX council_cluster_logo_id_a120176c ON council_cluster USING btree (logo_id);
CREATE INDEX council_cluster_picture_id_eefe42f2 ON council_cluster USING btree (picture_id);
CREATE INDEX council_comment_agenda_item_id_e3eac689 ON council_comment USING btree (agenda_item_id);
CREATE INDEX council_comment_entered_by_id_e4b80e67 ON council_comment USING btree (entered_by_id);
CREATE INDEX council_comment_remark_id_c68d4d05 ON council_comment USING btree (remark_id);
CREATE INDEX council_comment_seat_id_bc6003a4 ON council_comment USING btree (seat_id);
CREATE INDEX council_correction_by_id_6e02cfa1 ON council_correction USING btree (by_id);
CREATE INDEX council_correction_meeting_id_f961a24a ON council_correction USING btree (meeting_id);
CREATE INDEX council_decision_agenda_item_id_3b83b2d7 ON council_decision USING btree (agenda_item_id);
CREATE INDEX council_decision_number_3e409149_like ON council_decision USING btree (number varchar_pattern_ops);
CREATE INDEX council_decision_recorded_by_id_56d76178 ON council_decision USING btree (recorded_by_id);
CREATE INDEX council_decision_source_id_2cd11842 ON council_decision USING btree (source_id);
CREATE INDEX council_decision_state_148093b3 ON council_decision USING btree (state);
CREATE INDEX council_decision_state_148093b3_like ON council_decision USING btree (state varchar_pattern_ops);
CREATE INDEX council_decision_supersedes_id_26ced494 ON council_decision USING btree (supersedes_id);
CREATE INDEX council_decisionwords_key_trigrams ON council_decisionwords USING gin (key gin_trgm_ops);
CREATE INDEX council_editordraft_meeting_id_88b37309 ON council_editordraft USING btree (meeting_id);
CREATE INDEX council_editordraft_user_id_1eeb992e ON council_editordraft USING btree (user_id);
CREATE INDEX council_historicalactionitem_agenda_item_id_bf13e68c ON council_historicalactionitem USING btree (agenda_item_id);
CREATE INDEX council_historicalactionitem_decision_id_6e17fa54 ON council_historicalactionitem USING btree (decision_id);
CREATE INDEX council_historicalactionitem_due_on_06738d7a ON council_historicalactionitem USING btree (due_on);
CREATE INDEX council_historicalactionitem_history_date_da181907 ON council_historicalactionitem USING btree (history_date);
CREATE INDEX council_historicalactionitem_history_user_id_0636adb0 ON council_historicalactionitem USING btree (history_user_id);
CREATE INDEX council_historicalactionitem_id_3d65bb06 ON council_historicalactionitem USING btree (id);
CREATE INDEX council_historicalactionitem_institution_id_5dbb1968 ON council_historicalactionitem USING btree (institution_id);
CREATE INDEX council_historicalactionitem_meeting_id_84ae3597 ON council_historicalactionitem USING btree (meeting_id);
CREATE INDEX council_historicalactionitem_reported_by_id_ce4e25de ON council_historicalactionitem USING btree (reported_by_id);
CREATE INDEX council_historicalactionitem_seat_id_027ffafb ON council_historicalactionitem USING btree (seat_id);
CREATE INDEX council_historicalagreement_file_id_471b8018 ON council_historicalagreement USING btree (file_id);
CREATE INDEX council_historicalagreement_history_date_c32dcee7 ON council_historicalagreement USING btree (history_date);
CREATE INDEX council_historicalagreement_history_user_id_b48792ae ON council_historicalagreement USING btree (history_user_id);
CREATE INDEX council_historicalagreement_id_43b0cf90 ON council_historicalagreement USING btree (id);
CREATE INDEX council_historicalagreement_institution_id_8dd9bb3d ON council_historicalagreement USING btree (institution_id);
CREATE INDEX council_historicalinstitution_history_date_f20c8e4c ON council_historicalinstitution USING btree (history_date);
CREATE INDEX council_historicalinstitution_history_user_id_3aec3095 ON council_historicalinstitution USING btree (history_user_id);
CREATE INDEX council_historicalinstitution_id_210a07b1 ON council_historicalinstitution USING btree (id);
CREATE INDEX council_historicalinstitution_key_bb1c8fa6 ON council_historicalinstitution USING btree (key);
CREATE INDEX council_historicalinstitution_key_bb1c8fa6_like ON council_historicalinstitution USING btree (key varchar_pattern_ops);
CREATE INDEX council_historicalinstitution_logo_id_ce4d405a ON council_historicalinstitution USING btree (logo_id);
CREATE INDEX council_historicalmeeting_held_on_e12b11e9 ON council_historicalmeeting USING btree (held_on);
CREATE INDEX council_historicalmeeting_history_date_2dbcdb54 ON council_historicalmeeting USING btree (history_date);
CREATE INDEX council_historicalmeeting_history_user_id_0794fa95 ON council_historicalmeeting USING btree (history_user_id);
CREATE INDEX council_historicalmeeting_id_2bd23585 ON council_historicalmeeting USING btree (id);
CREATE INDEX council_historicalmeeting_presider_id_ed2d5bd0 ON council_historicalmeeting USING btree (presider_id);
CREATE INDEX council_historicalmeeting_source_id_005192e0 ON council_historicalmeeting USING btree (source_id);
CREATE INDEX council_historicalmeeting_year_id_d90c6391 ON council_historicalmeeting USING btree (year_id);
CREATE INDEX council_historicalseat_alternate_for_id_2cc01de4 ON council_historicalseat USING btree (alternate_for_id);
CREATE INDEX council_historicalseat_elected_by_id_bdf9e7af ON council_historicalseat USING btree (elected_by_id);
CREATE INDEX council_historicalseat_history_date_74430dd2 ON council_historicalseat USING btree (history_date);
CREATE INDEX council_historicalseat_history_user_id_f41e41bd ON council_historicalseat USING btree (history_user_id);
CREATE INDEX council_historicalseat_id_57e155a6 ON council_historicalseat USING btree (id);
CREATE INDEX council_historicalseat_institution_id_bbdca605 ON council_historicalseat USING btree (institution_id);
CREATE INDEX council_historicalseat_user_id_935dd75f ON council_historicalseat USING btree (user_id);
CREATE INDEX council_institution_key_2b72f78f_like ON council_institution USING btree (key varchar_pattern_ops);
CREATE INDEX council_institution_logo_id_e80d0fbb ON council_institution USING btree (logo_id);
CREATE INDEX council_institution_sort_text_af5eb382 ON council_institution USING btree (sort_text);
CREATE INDEX council_institution_sort_text_af5eb382_like ON council_institution USING btree (sort_text varchar_pattern_ops);
CREATE INDEX council_institutionagent_institution_id_ccbcb44c ON council_institutionagent USING btree (institution_id);
CREATE INDEX council_institutionagent_user_id_beb27803 ON council_institutionagent USING btree (user_id);
CREATE INDEX council_interest_agenda_item_id_34de109b ON council_interest USING btree (agenda_item_id);
CREATE INDEX council_interest_attendance_id_d77ed893 ON council_interest USING btree (attendance_id);
CREATE INDEX council_invitation_meeting_id_f7843490 ON council_invitation USING btree (meeting_id);
CREATE INDEX council_invitation_message_id_6e5cddbf ON council_invitation USING btree (message_id);
CREATE INDEX council_invitation_seat_id_2964e15d ON council_invitation USING btree (seat_id);
CREATE INDEX council_meeting_held_on_df8a8d00 ON council_meeting USING btree (held_on);
CREATE INDEX council_meeting_presider_id_e5d9fe9e ON council_meeting USING btree (presider_id);
CREATE INDEX council_meeting_source_id_4f853ba4 ON council_meeting USING btree (source_id);
CREATE INDEX council_meeting_year_id_95f95b4e ON council_meeting USING btree (year_id);
CREATE INDEX council_meetingfile_added_by_id_61d07d1d ON council_meetingfile USING btree (added_by_id);
CREATE INDEX council_meetingfile_agenda_item_id_56a4dde7 ON council_meetingfile USING btree (agenda_item_id);
CREATE INDEX council_meetingfile_file_id_92d82201 ON council_meetingfile USING btree (file_id);
CREATE INDEX council_meetingfile_made_for_id_ee28d983 ON council_meetingfile USING btree (made_for_id);
CREATE INDEX council_meetingfile_meeting_id_37641564 ON council_meetingfile USING btree (meeting_id);
CREATE INDEX council_minutes_confirmed_by_id_098114a7 ON council_minutes USING btree (confirmed_by_id);
CREATE INDEX council_paperminutes_scan_id_d5a97efa ON council_paperminutes USING btree (scan_id);
CREATE INDEX council_programyear_state_07e4a179 ON council_programyear USING btree (state);
CREATE INDEX council_programyear_state_07e4a179_like ON council_programyear USING btree (state varchar_pattern_ops);
CREATE INDEX council_remark_agenda_item_id_f2216fe8 ON council_remark USING btree (agenda_item_id);
CREATE INDEX council_remark_institution_id_eb1168ac ON council_remark USING btree (institution_id);
CREATE INDEX council_remark_seat_id_dad7c30d ON council_remark USING btree (seat_id);
CREATE INDEX council_revocation_by_id_0896fa48 ON council_revocation USING btree (by_id);
CREATE INDEX council_seat_alternate_for_id_8ab70529 ON council_seat USING btree (alternate_for_id);
CREATE INDEX council_seat_elected_by_id_f1810399 ON council_seat USING btree (elected_by_id);
CREATE INDEX council_seat_institution_id_099e743b ON council_seat USING btree (institution_id);
CREATE INDEX council_seat_user_id_5793eb01 ON council_seat USING btree (user_id);
CREATE INDEX council_seatelection_decision_id_487bcc52 ON council_seatelection USING btree (decision_id);
CREATE INDEX council_seatelection_institution_id_7fc17dca ON council_seatelection USING btree (institution_id);
CREATE INDEX council_seatelection_opened_seat_id_659d7b03 ON council_seatelection USING btree (opened_seat_id);
CREATE INDEX council_seatelection_replaces_id_94adbc75 ON council_seatelection USING btree (replaces_id);
CREATE INDEX council_seatelection_user_id_b14b555a ON council_seatelection USING btree (user_id);
CREATE INDEX council_sitepage_name_169ca75a_like ON council_sitepage USING btree (name varchar_pattern_ops);
CREATE INDEX council_source_number_ae7e1841_like ON council_source USING btree (number varchar_pattern_ops);
CREATE INDEX council_statement_source_id_3fbc9448 ON council_statement USING btree (source_id);
CREATE INDEX council_takenbackminutes_by_id_51c2436a ON council_takenbackminutes USING btree (by_id);
CREATE INDEX council_takenbackminutes_confirmed_by_id_0c9c11c3 ON council_takenbackminutes USING btree (confirmed_by_id);
CREATE INDEX council_takenbackminutes_meeting_id_f003f5e4 ON council_takenbackminutes USING btree (meeting_id);
CREATE INDEX council_vote_decision_id_6bb5ba7c ON council_vote USING btree (decision_id);
CREATE INDEX council_vote_seat_id_ad59792b ON council_vote USING btree (seat_id);
CREATE INDEX course_ended_on ON trainings_course USING btree (state, ends_on);
CREATE INDEX course_newest ON trainings_course USING btree (opened_at DESC, id DESC);
CREATE INDEX decision_confidential ON council_decision USING btree (confidential_until) WHERE (confidential_until IS NOT NULL);
CREATE INDEX decision_newest ON council_decision USING btree (adopted_on DESC, number DESC);
CREATE INDEX directorycell_capabilities ON members_directorycell USING btree (section, city, size);
CREATE INDEX directorycell_cities ON members_directorycell USING btree (section, capability, size);
CREATE INDEX directorycell_sections ON members_directorycell USING btree (capability, city, size);
CREATE INDEX directoryentry_name_key_trigrams ON members_directoryentry USING gin (name_key gin_trgm_ops);
CREATE INDEX directoryentry_order ON members_directoryentry USING btree (sort_text, firm_id);
CREATE INDEX directoryentry_order_en ON members_directoryentry USING btree (sort_text_en, firm_id);
CREATE INDEX directoryentry_search_in_city ON members_directoryentry USING btree (city, search_order, firm_id);
CREATE INDEX directoryentry_search_order ON members_directoryentry USING btree (search_order, firm_id);
CREATE INDEX directoryentry_search_text_trigrams ON members_directoryentry USING gin (search_text gin_trgm_ops);
CREATE INDEX django_admin_log_content_type_id_c4bce8eb ON django_admin_log USING btree (content_type_id);
CREATE INDEX django_admin_log_user_id_c564eba6 ON django_admin_log USING btree (user_id);
CREATE INDEX django_session_expire_date_a5c62663 ON django_session USING btree (expire_date);
CREATE INDEX django_session_session_key_c0390e0f_like ON django_session USING btree (session_key varchar_pattern_ops);
CREATE INDEX dues_charge_firm_id_66a5b39b ON dues_charge USING btree (firm_id);
CREATE INDEX dues_charge_merged_into_id_228c1291 ON dues_charge USING btree (merged_into_id);
CREATE INDEX dues_charge_schedule_id_cb859497 ON dues_charge USING btree (schedule_id);
CREATE INDEX dues_feeschedule_network_id_75e89a1c ON dues_feeschedule USING btree (network_id);
CREATE INDEX dues_historicalfeeschedule_history_date_18a641af ON dues_historicalfeeschedule USING btree (history_date);
CREATE INDEX dues_historicalfeeschedule_history_user_id_234a0511 ON dues_historicalfeeschedule USING btree (history_user_id);
CREATE INDEX dues_historicalfeeschedule_id_b2b0d9ba ON dues_historicalfeeschedule USING btree (id);
CREATE INDEX dues_historicalfeeschedule_network_id_9dfc369d ON dues_historicalfeeschedule USING btree (network_id);
CREATE INDEX dues_historicalfeeschedule_year_ad9c4dff ON dues_historicalfeeschedule USING btree (year);
CREATE INDEX dues_payment_charge_id_17d09596 ON dues_payment USING btree (charge_id);
CREATE INDEX dues_payment_enrolment_id_6416a877 ON dues_payment USING btree (enrolment_id);
CREATE INDEX dues_payment_recorded_by_id_a39aed7e ON dues_payment USING btree (recorded_by_id);
CREATE INDEX dues_publishedpayment_payment_id_9ebcd6bc ON dues_publishedpayment USING btree (payment_id);
CREATE INDEX dues_receipt_charge_id_90b27bc9 ON dues_receipt USING btree (charge_id);
CREATE INDEX dues_receipt_file_id_aa529fb9 ON dues_receipt USING btree (file_id);
CREATE INDEX dues_receipt_sent_by_id_164e11a6 ON dues_receipt USING btree (sent_by_id);
CREATE INDEX dues_reversal_by_id_eb8c6ae8 ON dues_reversal USING btree (by_id);
CREATE INDEX duespayment_group ON dues_payment USING btree ("group");
CREATE UNIQUE INDEX editionjob_one_at_a_time ON editions_editionjob USING btree (edition_id) WHERE ((state)::text = ANY ((ARRAY['waiting'::character varying, 'running'::character varying])::text[]));
CREATE INDEX editions_closingversion_published_by_id_7c926f3d ON editions_closingversion USING btree (published_by_id);
CREATE INDEX editions_editionfile_edition_id_2caa38c2 ON editions_editionfile USING btree (edition_id);
CREATE INDEX editions_editionfile_file_id_3a4bdfc0 ON editions_editionfile USING btree (file_id);
CREATE INDEX editions_editionfile_sha256_8a6392ec ON editions_editionfile USING btree (sha256);
CREATE INDEX editions_editionfile_sha256_8a6392ec_like ON editions_editionfile USING btree (sha256 varchar_pattern_ops);
CREATE INDEX editions_editionjob_by_id_1623a947 ON editions_editionjob USING btree (by_id);
CREATE INDEX editions_editionjob_edition_id_53d21846 ON editions_editionjob USING btree (edition_id);
CREATE INDEX editions_editionnote_by_id_878ba8b0 ON editions_editionnote USING btree (by_id);
CREATE INDEX editions_editionnote_edition_id_8b52db87 ON editions_editionnote USING btree (edition_id);
CREATE INDEX editions_staticcopy_by_id_e31878ba ON editions_staticcopy USING btree (by_id);
CREATE INDEX editions_staticcopy_file_id_6b3bb11d ON editions_staticcopy USING btree (file_id);
CREATE INDEX editions_takenbackedition_by_id_771e0304 ON editions_takenbackedition USING btree (by_id);
CREATE INDEX editions_yearedition_begun_by_id_3c0306a5 ON editions_yearedition USING btree (begun_by_id);
CREATE INDEX editions_yearedition_decision_id_24e3b9d8 ON editions_yearedition USING btree (decision_id);
CREATE INDEX editions_yearedition_frozen_by_id_b95a20c5 ON editions_yearedition USING btree (frozen_by_id);
CREATE INDEX editions_yearedition_year_id_bbb0ad41 ON editions_yearedition USING btree (year_id);
CREATE INDEX enquiry_of_firm ON members_enquiry USING btree (firm_id, written_at DESC);
CREATE INDEX enrolment_counted ON trainings_enrolment USING btree (course_id, state, learner_id, firm_id);
CREATE UNIQUE INDEX enrolment_once_at_a_time ON trainings_enrolment USING btree (course_id, learner_id) WHERE (NOT ((state)::text = ANY ((ARRAY['withdrawn'::character varying, 'lapsed'::character varying, 'no_place'::character varying])::text[])));
CREATE UNIQUE INDEX exportjob_one_at_a_time ON members_exportjob USING btree (by_id, kind, query, ending) WHERE ((state)::text = ANY ((ARRAY['waiting'::character varying, 'running'::character varying])::text[]));
CREATE INDEX filing_idempotencykey_claimed_at_bd288e99 ON filing_idempotencykey USING btree (claimed_at);
CREATE INDEX filing_idempotencykey_key_caae4102_like ON filing_idempotencykey USING btree (key varchar_pattern_ops);
CREATE INDEX filing_idempotencykey_user_id_10f93054 ON filing_idempotencykey USING btree (user_id);
CREATE INDEX filing_importbatch_by_id_5757f506 ON filing_importbatch USING btree (by_id);
CREATE INDEX filing_importbatch_undone_by_id_6886c220 ON filing_importbatch USING btree (undone_by_id);
CREATE INDEX filing_seal_root_2201adae_like ON filing_seal USING btree (root varchar_pattern_ops);
CREATE INDEX filing_statechange_at_1573d737 ON filing_statechange USING btree (at);
CREATE INDEX filing_statechange_by_id_996a608c ON filing_statechange USING btree (by_id);
CREATE INDEX filing_storedfile_sha256_6cadf57a ON filing_storedfile USING btree (sha256);
CREATE INDEX filing_storedfile_sha256_6cadf57a_like ON filing_storedfile USING btree (sha256 varchar_pattern_ops);
CREATE INDEX filing_storedfile_uploaded_by_id_cc93b946 ON filing_storedfile USING btree (uploaded_by_id);
CREATE INDEX filing_valuecorrection_by_id_7c103c16 ON filing_valuecorrection USING btree (by_id);
CREATE INDEX finding_board ON market_finding USING btree (kind, state, number);
CREATE INDEX firm_confirmed_until ON members_firm USING btree (state, confirmed_until);
CREATE INDEX firm_contact_phone ON members_firm USING btree (contact_phone);
CREATE INDEX firm_member_since ON members_firm USING btree (state, active_since);
CREATE UNIQUE INDEX firm_one_active_per_national_id ON members_firm USING btree (national_id) WHERE ((state)::text = ANY ((ARRAY['active'::character varying, 'suspended'::character varying])::text[]));
CREATE UNIQUE INDEX firmchange_one_open_per_firm ON members_firmchange USING btree (firm_id) WHERE ((state)::text = 'pending'::text);
CREATE INDEX follower_due ON notices_follower USING btree (next_at) WHERE (confirmed_at IS NOT NULL);
CREATE INDEX handover_assessment_by_id_08ccaf3b ON handover_assessment USING btree (by_id);
CREATE INDEX handover_assessment_criterion_id_a308c9a9 ON handover_assessment USING btree (criterion_id);
CREATE INDEX handover_assessmentevidence_added_by_id_9b06ee34 ON handover_assessmentevidence USING btree (added_by_id);
CREATE INDEX handover_assessmentevidence_assessment_id_b22f96ac ON handover_assessmentevidence USING btree (assessment_id);
CREATE INDEX handover_assessmentevidence_file_id_61cd7fa3 ON handover_assessmentevidence USING btree (file_id);
CREATE INDEX handover_criterion_confirmed_by_id_fb4c88a0 ON handover_criterion USING btree (confirmed_by_id);
CREATE INDEX handover_criterion_key_fb9aaa11_like ON handover_criterion USING btree (key varchar_pattern_ops);
CREATE INDEX handover_duty_accepted_by_id_de05eda6 ON handover_duty USING btree (accepted_by_id);
CREATE INDEX handover_duty_holder_id_67734fd1 ON handover_duty USING btree (holder_id);
CREATE INDEX handover_duty_holder_seat_id_7d91eae8 ON handover_duty USING btree (holder_seat_id);
CREATE INDEX handover_duty_receiver_id_d4e385cd ON handover_duty USING btree (receiver_id);
CREATE INDEX handover_duty_transferred_by_id_e7b9f0eb ON handover_duty USING btree (transferred_by_id);
CREATE INDEX handover_export_by_id_0c6ee01c ON handover_export USING btree (by_id);
CREATE INDEX handover_export_file_id_89bd9e7f ON handover_export USING btree (file_id);
CREATE INDEX handover_handoverclosing_proposed_by_id_e0b09f50 ON handover_handoverclosing USING btree (proposed_by_id);
CREATE INDEX handover_networkofficer_network_id_8378930f ON handover_networkofficer USING btree (network_id);
CREATE INDEX handover_networkofficer_user_id_8bbe8b72 ON handover_networkofficer USING btree (user_id);
CREATE INDEX handover_roletransfer_arriving_id_68f610fe ON handover_roletransfer USING btree (arriving_id);
CREATE INDEX handover_roletransfer_by_id_a18faff4 ON handover_roletransfer USING btree (by_id);
CREATE INDEX handover_roletransfer_leaving_id_f8662df4 ON handover_roletransfer USING btree (leaving_id);
CREATE UNIQUE INDEX handoverclosing_once ON handover_handoverclosing USING btree (state) WHERE ((state)::text = 'closed'::text);
CREATE INDEX ideas_historicalideacall_history_date_e8588fc2 ON ideas_historicalideacall USING btree (history_date);
CREATE INDEX ideas_historicalideacall_history_user_id_448f85bb ON ideas_historicalideacall USING btree (history_user_id);
CREATE INDEX ideas_historicalideacall_id_27a6d3c5 ON ideas_historicalideacall USING btree (id);
CREATE INDEX ideas_historicalideacall_sections_history_id_af9ed794 ON ideas_historicalideacall_sections USING btree (history_id);
CREATE INDEX ideas_historicalideacall_sections_id_8c4d5a1a ON ideas_historicalideacall_sections USING btree (id);
CREATE INDEX ideas_historicalideacall_sections_ideacall_id_e16b8a77 ON ideas_historicalideacall_sections USING btree (ideacall_id);
CREATE INDEX ideas_historicalideacall_sections_section_id_a6f774ee ON ideas_historicalideacall_sections USING btree (section_id);
CREATE INDEX ideas_historicalideacall_slug_e4256063 ON ideas_historicalideacall USING btree (slug);
CREATE INDEX ideas_historicalideacall_slug_e4256063_like ON ideas_historicalideacall USING btree (slug varchar_pattern_ops);
CREATE INDEX ideas_idea_activity_id_edf61c9d ON ideas_idea USING btree (activity_id);
CREATE INDEX ideas_idea_agenda_item_id_69be817b ON ideas_idea USING btree (agenda_item_id);
CREATE INDEX ideas_idea_call_id_886bd1d7 ON ideas_idea USING btree (call_id);
CREATE INDEX ideas_idea_code_13385ea5_like ON ideas_idea USING btree (code varchar_pattern_ops);
CREATE INDEX ideas_idea_contact_1b169fa8 ON ideas_idea USING btree (contact);
CREATE INDEX ideas_idea_contact_1b169fa8_like ON ideas_idea USING btree (contact varchar_pattern_ops);
CREATE INDEX ideas_idea_decision_id_924c7ebe ON ideas_idea USING btree (decision_id);
CREATE INDEX ideas_idea_firm_id_304146e1 ON ideas_idea USING btree (firm_id);
CREATE INDEX ideas_idea_plan_id_93b28564 ON ideas_idea USING btree (plan_id);
CREATE INDEX ideas_idea_sections_idea_id_d1082126 ON ideas_idea_sections USING btree (idea_id);
CREATE INDEX ideas_idea_sections_section_id_6c6ba1ff ON ideas_idea_sections USING btree (section_id);
CREATE INDEX ideas_idea_sort_text_b75b8727 ON ideas_idea USING btree (sort_text);
CREATE INDEX ideas_idea_sort_text_b75b8727_like ON ideas_idea USING btree (sort_text varchar_pattern_ops);
CREATE INDEX ideas_idea_state_32751920 ON ideas_idea USING btree (state);
CREATE INDEX ideas_idea_state_32751920_like ON ideas_idea USING btree (state varchar_pattern_ops);
CREATE INDEX ideas_idea_submitted_at_8988d095 ON ideas_idea USING btree (submitted_at);
CREATE INDEX ideas_idea_user_id_d63ca7a8 ON ideas_idea USING btree (user_id);
CREATE INDEX ideas_ideaattachment_draft_id_88843190 ON ideas_ideaattachment USING btree (draft_id);
CREATE INDEX ideas_ideaattachment_file_id_9cfffe63 ON ideas_ideaattachment USING btree (file_id);
CREATE INDEX ideas_ideaattachment_idea_id_18bbf0d5 ON ideas_ideaattachment USING btree (idea_id);
CREATE INDEX ideas_ideacall_sections_ideacall_id_3f588e50 ON ideas_ideacall_sections USING btree (ideacall_id);
CREATE INDEX ideas_ideacall_sections_section_id_79bc625f ON ideas_ideacall_sections USING btree (section_id);
CREATE INDEX ideas_ideacall_slug_def6dd99_like ON ideas_ideacall USING btree (slug varchar_pattern_ops);
CREATE INDEX ideas_ideadraft_firm_id_9717b413 ON ideas_ideadraft USING btree (firm_id);
CREATE INDEX ideas_ideadraft_idea_id_b5906eb2 ON ideas_ideadraft USING btree (idea_id);
CREATE INDEX ideas_ideadraft_touched_at_742e4c71 ON ideas_ideadraft USING btree (touched_at);
CREATE INDEX ideas_ideadraft_user_id_8acddf56 ON ideas_ideadraft USING btree (user_id);
CREATE INDEX ideas_ideaproposal_decision_id_a3ae6e31 ON ideas_ideaproposal USING btree (decision_id);
CREATE INDEX ideas_ideaproposal_idea_id_09fb44be ON ideas_ideaproposal USING btree (idea_id);
CREATE INDEX ideas_ideascore_idea_id_7fe6387a ON ideas_ideascore USING btree (idea_id);
CREATE INDEX ideas_ideascore_scorer_id_5001b93c ON ideas_ideascore USING btree (scorer_id);
CREATE INDEX indicatorreading_unseen ON actionplans_indicatorreading USING btree (indicator_id) WHERE (NOT is_seen);
CREATE UNIQUE INDEX institutionagent_once_at_a_time ON council_institutionagent USING btree (institution_id, user_id) WHERE (left_at IS NULL);
CREATE INDEX leadreport_waiting ON actionplans_leadreport USING btree (state, activity_id);
CREATE UNIQUE INDEX learner_once_a_firm_by_name ON trainings_learner USING btree (added_by_firm_id, full_name) WHERE ((email IS NULL) AND (mobile IS NULL) AND (user_id IS NULL));
CREATE INDEX market_answerpartner_answer_id_f2447762 ON market_answerpartner USING btree (answer_id);
CREATE INDEX market_answerpartner_firm_id_bbbcc5ae ON market_answerpartner USING btree (firm_id);
CREATE INDEX market_answerpartner_network_id_0b4cc829 ON market_answerpartner USING btree (network_id);
CREATE INDEX market_caseevidence_added_by_id_1af84525 ON market_caseevidence USING btree (added_by_id);
CREATE INDEX market_caseevidence_case_id_786bc5bc ON market_caseevidence USING btree (case_id);
CREATE INDEX market_caseevidence_file_id_207be678 ON market_caseevidence USING btree (file_id);
CREATE INDEX market_casefigures_made_by_id_2ae16328 ON market_casefigures USING btree (made_by_id);
CREATE INDEX market_casereason_key_7cb7d265_like ON market_casereason USING btree (key varchar_pattern_ops);
CREATE INDEX market_finding_agenda_item_id_13d7f7e2 ON market_finding USING btree (agenda_item_id);
CREATE INDEX market_finding_closing_entry_id_1707345b ON market_finding USING btree (closing_entry_id);
CREATE INDEX market_finding_closing_reading_id_9445b182 ON market_finding USING btree (closing_reading_id);
CREATE INDEX market_finding_owner_institution_id_c2207653 ON market_finding USING btree (owner_institution_id);
CREATE INDEX market_finding_owner_seat_id_adaabc48 ON market_finding USING btree (owner_seat_id);
CREATE INDEX market_finding_section_id_c0570b6c ON market_finding USING btree (section_id);
CREATE INDEX market_finding_state_d29eae00 ON market_finding USING btree (state);
CREATE INDEX market_finding_state_d29eae00_like ON market_finding USING btree (state varchar_pattern_ops);
CREATE INDEX market_findingplan_finding_id_9cb1c138 ON market_findingplan USING btree (finding_id);
CREATE INDEX market_findingplan_plan_id_2ae66d8b ON market_findingplan USING btree (plan_id);
CREATE INDEX market_historicalfinding_agenda_item_id_109d913b ON market_historicalfinding USING btree (agenda_item_id);
CREATE INDEX market_historicalfinding_closing_entry_id_3111292f ON market_historicalfinding USING btree (closing_entry_id);
CREATE INDEX market_historicalfinding_closing_reading_id_d58213d6 ON market_historicalfinding USING btree (closing_reading_id);
CREATE INDEX market_historicalfinding_history_date_13de1f71 ON market_historicalfinding USING btree (history_date);
CREATE INDEX market_historicalfinding_history_user_id_a69a741f ON market_historicalfinding USING btree (history_user_id);
CREATE INDEX market_historicalfinding_id_8d8143ce ON market_historicalfinding USING btree (id);
CREATE INDEX market_historicalfinding_number_5d638e95 ON market_historicalfinding USING btree (number);
CREATE INDEX market_historicalfinding_owner_institution_id_2ca07688 ON market_historicalfinding USING btree (owner_institution_id);
CREATE INDEX market_historicalfinding_owner_seat_id_16742a1f ON market_historicalfinding USING btree (owner_seat_id);
CREATE INDEX market_historicalfinding_section_id_559b49d2 ON market_historicalfinding USING btree (section_id);
CREATE INDEX market_historicalfinding_state_4768a0e5 ON market_historicalfinding USING btree (state);
CREATE INDEX market_historicalfinding_state_4768a0e5_like ON market_historicalfinding USING btree (state varchar_pattern_ops);
CREATE INDEX market_need_capabilities_capability_id_32518c05 ON market_need_capabilities USING btree (capability_id);
CREATE INDEX market_need_capabilities_need_id_d9da4a48 ON market_need_capabilities USING btree (need_id);
CREATE INDEX market_need_deadline_74553cff ON market_need USING btree (deadline);
CREATE INDEX market_need_decided_on_8355f625 ON market_need USING btree (decided_on);
CREATE INDEX market_need_file_id_62b7a620 ON market_need USING btree (file_id);
CREATE INDEX market_need_institution_id_9960897c ON market_need USING btree (institution_id);
CREATE INDEX market_need_posted_by_id_f004e399 ON market_need USING btree (posted_by_id);
CREATE INDEX market_need_sections_need_id_ed5b524f ON market_need_sections USING btree (need_id);
CREATE INDEX market_need_sections_section_id_e72062e5 ON market_need_sections USING btree (section_id);
CREATE INDEX market_need_state_0304c216 ON market_need USING btree (state);
CREATE INDEX market_need_state_0304c216_like ON market_need USING btree (state varchar_pattern_ops);
CREATE INDEX market_needaddendum_need_id_046c9673 ON market_needaddendum USING btree (need_id);
CREATE INDEX market_needaddendum_written_by_id_f67296dd ON market_needaddendum USING btree (written_by_id);
CREATE INDEX market_needanswer_file_id_266efac9 ON market_needanswer USING btree (file_id);
CREATE INDEX market_needanswer_filed_by_id_32928551 ON market_needanswer USING btree (filed_by_id);
CREATE INDEX market_needanswer_firm_id_75a04e3e ON market_needanswer USING btree (firm_id);
CREATE INDEX market_needanswer_need_id_2a10379d ON market_needanswer USING btree (need_id);
CREATE INDEX market_needletters_changed_by_id_2d5188d8 ON market_needletters USING btree (changed_by_id);
CREATE INDEX market_needquestion_answered_by_id_562052a8 ON market_needquestion USING btree (answered_by_id);
CREATE INDEX market_needquestion_asked_by_id_124152ea ON market_needquestion USING btree (asked_by_id);
CREATE INDEX market_needquestion_firm_id_30927d70 ON market_needquestion USING btree (firm_id);
CREATE INDEX market_needquestion_need_id_5d31aa62 ON market_needquestion USING btree (need_id);
CREATE INDEX market_procurementcase_branch_id_68e6ed4e ON market_procurementcase USING btree (branch_id);
CREATE INDEX market_procurementcase_buyer_id_49d40131 ON market_procurementcase USING btree (buyer_id);
CREATE INDEX market_procurementcase_category_id_0a0f8919 ON market_procurementcase USING btree (category_id);
CREATE INDEX market_procurementcase_checked_by_id_8271f8e1 ON market_procurementcase USING btree (checked_by_id);
CREATE INDEX market_procurementcase_code_c114ed28_like ON market_procurementcase USING btree (code varchar_pattern_ops);
CREATE INDEX market_procurementcase_decided_by_id_6bee6877 ON market_procurementcase USING btree (decided_by_id);
CREATE INDEX market_procurementcase_filed_by_id_0fc64978 ON market_procurementcase USING btree (filed_by_id);
CREATE INDEX market_procurementcase_firm_id_eda8536e ON market_procurementcase USING btree (firm_id);
CREATE INDEX market_procurementcase_institution_id_2b77d7e5 ON market_procurementcase USING btree (institution_id);
CREATE INDEX market_procurementcase_reasons_casereason_id_5ed16b39 ON market_procurementcase_reasons USING btree (casereason_id);
CREATE INDEX market_procurementcase_reasons_procurementcase_id_15b00e75 ON market_procurementcase_reasons USING btree (procurementcase_id);
CREATE INDEX market_procurementcase_released_by_id_4310f568 ON market_procurementcase USING btree (released_by_id);
CREATE INDEX market_procurementcase_state_47868723 ON market_procurementcase USING btree (state);
CREATE INDEX market_procurementcase_state_47868723_like ON market_procurementcase USING btree (state varchar_pattern_ops);
CREATE INDEX members_approvaljob_by_id_813cad45 ON members_approvaljob USING btree (by_id);
CREATE INDEX members_approvaljob_source_id_3c3adb96 ON members_approvaljob USING btree (source_id);
CREATE INDEX members_capability_key_7a0b9970_like ON members_capability USING btree (key varchar_pattern_ops);
CREATE INDEX members_capability_parent_id_39de61af ON members_capability USING btree (parent_id);
CREATE INDEX members_capability_section_id_25e70866 ON members_capability USING btree (section_id);
CREATE INDEX members_capability_sort_text_6a3f06ce ON members_capability USING btree (sort_text);
CREATE INDEX members_capability_sort_text_6a3f06ce_like ON members_capability USING btree (sort_text varchar_pattern_ops);
CREATE INDEX members_directoryentry_capabilities_capability_id_6533f335 ON members_directoryentry_capabilities USING btree (capability_id);
CREATE INDEX members_directoryentry_capabilities_directoryentry_id_011431b2 ON members_directoryentry_capabilities USING btree (directoryentry_id);
CREATE INDEX members_directoryentry_city_4aac017f ON members_directoryentry USING btree (city);
CREATE INDEX members_directoryentry_city_4aac017f_like ON members_directoryentry USING btree (city varchar_pattern_ops);
CREATE INDEX members_directoryentry_logo_id_aac8b456 ON members_directoryentry USING btree (logo_id);
CREATE INDEX members_directoryentry_sections_directoryentry_id_b3683998 ON members_directoryentry_sections USING btree (directoryentry_id);
CREATE INDEX members_directoryentry_sections_section_id_91269455 ON members_directoryentry_sections USING btree (section_id);
CREATE INDEX members_directoryentry_size_d8c93f20 ON members_directoryentry USING btree (size);
CREATE INDEX members_directoryentry_size_d8c93f20_like ON members_directoryentry USING btree (size varchar_pattern_ops);
CREATE INDEX members_directoryentry_slug_09e40e08_like ON members_directoryentry USING btree (slug varchar_pattern_ops);
CREATE INDEX members_enquiry_firm_id_c105a79b ON members_enquiry USING btree (firm_id);
CREATE INDEX members_enquiryreply_by_id_7e7d47a5 ON members_enquiryreply USING btree (by_id);
CREATE INDEX members_enquiryreply_enquiry_id_b76cf072 ON members_enquiryreply USING btree (enquiry_id);
CREATE INDEX members_exportjob_by_id_c862e2b0 ON members_exportjob USING btree (by_id);
CREATE INDEX members_exportjob_file_id_b87cfda6 ON members_exportjob USING btree (file_id);
CREATE INDEX members_firm_capabilities_capability_id_229e119c ON members_firm_capabilities USING btree (capability_id);
CREATE INDEX members_firm_capabilities_firm_id_721b836b ON members_firm_capabilities USING btree (firm_id);
CREATE INDEX members_firm_logo_id_1447c381 ON members_firm USING btree (logo_id);
CREATE INDEX members_firm_match_key_bad1f674 ON members_firm USING btree (match_key);
CREATE INDEX members_firm_match_key_bad1f674_like ON members_firm USING btree (match_key varchar_pattern_ops);
CREATE INDEX members_firm_match_key_en_1a8ea3dd ON members_firm USING btree (match_key_en);
CREATE INDEX members_firm_match_key_en_1a8ea3dd_like ON members_firm USING btree (match_key_en varchar_pattern_ops);
CREATE INDEX members_firm_merged_into_id_38e787ac ON members_firm USING btree (merged_into_id);
CREATE INDEX members_firm_sections_firm_id_12fcfe96 ON members_firm_sections USING btree (firm_id);
CREATE INDEX members_firm_sections_section_id_a113db80 ON members_firm_sections USING btree (section_id);
CREATE INDEX members_firm_slug_0981dbda_like ON members_firm USING btree (slug varchar_pattern_ops);
CREATE INDEX members_firm_sort_text_9f823c55 ON members_firm USING btree (sort_text);
CREATE INDEX members_firm_sort_text_9f823c55_like ON members_firm USING btree (sort_text varchar_pattern_ops);
CREATE INDEX members_firm_state_7b37030d ON members_firm USING btree (state);
CREATE INDEX members_firm_state_7b37030d_like ON members_firm USING btree (state varchar_pattern_ops);
CREATE INDEX members_firm_tracking_code_ac4b6e11_like ON members_firm USING btree (tracking_code varchar_pattern_ops);
CREATE INDEX members_firmchange_asked_by_id_2a2ef59c ON members_firmchange USING btree (asked_by_id);
CREATE INDEX members_firmchange_decided_by_id_3b3d4256 ON members_firmchange USING btree (decided_by_id);
CREATE INDEX members_firmchange_firm_id_8a45f85b ON members_firmchange USING btree (firm_id);
CREATE INDEX members_firmdocument_added_by_id_0c09e672 ON members_firmdocument USING btree (added_by_id);
CREATE INDEX members_firmdocument_draft_id_f488fdf2 ON members_firmdocument USING btree (draft_id);
CREATE INDEX members_firmdocument_file_id_8c1d2afb ON members_firmdocument USING btree (file_id);
CREATE INDEX members_firmdocument_firm_id_18621f4a ON members_firmdocument USING btree (firm_id);
CREATE INDEX members_firmreturn_filed_by_id_9587752b ON members_firmreturn USING btree (filed_by_id);
CREATE INDEX members_firmreturn_firm_id_6e6bbbdf ON members_firmreturn USING btree (firm_id);
CREATE INDEX members_firmreturn_year_id_d8ee9d6f ON members_firmreturn USING btree (year_id);
CREATE INDEX members_firmreview_by_id_d17a3172 ON members_firmreview USING btree (by_id);
CREATE INDEX members_firmreview_firm_id_57fa63b6 ON members_firmreview USING btree (firm_id);
CREATE INDEX members_historicalfirm_capabilities_capability_id_de7101c5 ON members_historicalfirm_capabilities USING btree (capability_id);
CREATE INDEX members_historicalfirm_capabilities_firm_id_93b3def6 ON members_historicalfirm_capabilities USING btree (firm_id);
CREATE INDEX members_historicalfirm_capabilities_history_id_64ea3946 ON members_historicalfirm_capabilities USING btree (history_id);
CREATE INDEX members_historicalfirm_capabilities_id_118d2165 ON members_historicalfirm_capabilities USING btree (id);
CREATE INDEX members_historicalfirm_history_date_2cf4ce46 ON members_historicalfirm USING btree (history_date);
CREATE INDEX members_historicalfirm_history_user_id_979780c4 ON members_historicalfirm USING btree (history_user_id);
CREATE INDEX members_historicalfirm_id_5b7f3835 ON members_historicalfirm USING btree (id);
CREATE INDEX members_historicalfirm_logo_id_214b4359 ON members_historicalfirm USING btree (logo_id);
CREATE INDEX members_historicalfirm_match_key_1c174c14 ON members_historicalfirm USING btree (match_key);
CREATE INDEX members_historicalfirm_match_key_1c174c14_like ON members_historicalfirm USING btree (match_key varchar_pattern_ops);
CREATE INDEX members_historicalfirm_match_key_en_fce81f3f ON members_historicalfirm USING btree (match_key_en);
CREATE INDEX members_historicalfirm_match_key_en_fce81f3f_like ON members_historicalfirm USING btree (match_key_en varchar_pattern_ops);
CREATE INDEX members_historicalfirm_merged_into_id_2f380b8b ON members_historicalfirm USING btree (merged_into_id);
CREATE INDEX members_historicalfirm_sections_firm_id_64d53420 ON members_historicalfirm_sections USING btree (firm_id);
CREATE INDEX members_historicalfirm_sections_history_id_47dff822 ON members_historicalfirm_sections USING btree (history_id);
CREATE INDEX members_historicalfirm_sections_id_5d6e4307 ON members_historicalfirm_sections USING btree (id);
CREATE INDEX members_historicalfirm_sections_section_id_00611277 ON members_historicalfirm_sections USING btree (section_id);
CREATE INDEX members_historicalfirm_slug_febf0abe ON members_historicalfirm USING btree (slug);
CREATE INDEX members_historicalfirm_slug_febf0abe_like ON members_historicalfirm USING btree (slug varchar_pattern_ops);
CREATE INDEX members_historicalfirm_sort_text_de71c786 ON members_historicalfirm USING btree (sort_text);
CREATE INDEX members_historicalfirm_sort_text_de71c786_like ON members_historicalfirm USING btree (sort_text varchar_pattern_ops);
CREATE INDEX members_historicalfirm_state_d03d2ab8 ON members_historicalfirm USING btree (state);
CREATE INDEX members_historicalfirm_state_d03d2ab8_like ON members_historicalfirm USING btree (state varchar_pattern_ops);
CREATE INDEX members_historicalfirm_tracking_code_63c56d53 ON members_historicalfirm USING btree (tracking_code);
CREATE INDEX members_historicalfirm_tracking_code_63c56d53_like ON members_historicalfirm USING btree (tracking_code varchar_pattern_ops);
CREATE INDEX members_historicalfirmreturn_filed_by_id_1dc8d350 ON members_historicalfirmreturn USING btree (filed_by_id);
CREATE INDEX members_historicalfirmreturn_firm_id_2a82c3c3 ON members_historicalfirmreturn USING btree (firm_id);
CREATE INDEX members_historicalfirmreturn_history_date_827531a8 ON members_historicalfirmreturn USING btree (history_date);
CREATE INDEX members_historicalfirmreturn_history_user_id_7968c244 ON members_historicalfirmreturn USING btree (history_user_id);
CREATE INDEX members_historicalfirmreturn_id_d3f13a6e ON members_historicalfirmreturn USING btree (id);
CREATE INDEX members_historicalfirmreturn_year_id_7be90abf ON members_historicalfirmreturn USING btree (year_id);
CREATE INDEX members_importjob_by_id_7fba95b4 ON members_importjob USING btree (by_id);
CREATE INDEX members_importjob_file_id_434df4c8 ON members_importjob USING btree (file_id);
CREATE INDEX members_jointaction_firms_firm_id_7bcc7585 ON members_jointaction_firms USING btree (firm_id);
CREATE INDEX members_jointaction_firms_jointaction_id_60f062af ON members_jointaction_firms USING btree (jointaction_id);
CREATE INDEX members_jointaction_network_id_7a247c73 ON members_jointaction USING btree (network_id);
CREATE INDEX members_membershipgap_firm_id_d6832ef0 ON members_membershipgap USING btree (firm_id);
CREATE INDEX members_network_key_b85f297c_like ON members_network USING btree (key varchar_pattern_ops);
CREATE INDEX members_network_part_of_id_3933389e ON members_network USING btree (part_of_id);
CREATE INDEX members_network_sort_text_8609825a ON members_network USING btree (sort_text);
CREATE INDEX members_network_sort_text_8609825a_like ON members_network USING btree (sort_text varchar_pattern_ops);
CREATE INDEX members_networkmember_firm_id_3db97eae ON members_networkmember USING btree (firm_id);
CREATE INDEX members_networkmember_network_id_326663dc ON members_networkmember USING btree (network_id);
CREATE INDEX members_publishedreturn_firm_id_67d94e89 ON members_publishedreturn USING btree (firm_id);
CREATE INDEX members_publishedreturn_round_id_0ce7ba5c ON members_publishedreturn USING btree (round_id);
CREATE INDEX members_registrationdraft_firm_id_9f26934e ON members_registrationdraft USING btree (firm_id);
CREATE INDEX members_registrationdraft_touched_at_55e3c692 ON members_registrationdraft USING btree (touched_at);
CREATE INDEX members_representative_firm_id_2f3c2f7a ON members_representative USING btree (firm_id);
CREATE INDEX members_representative_removed_by_id_8575dd48 ON members_representative USING btree (removed_by_id);
CREATE INDEX members_representative_user_id_513f1212 ON members_representative USING btree (user_id);
CREATE INDEX members_representativeinvitation_firm_id_84b6ffd3 ON members_representativeinvitation USING btree (firm_id);
CREATE INDEX members_representativeinvitation_invited_by_id_bb55cb95 ON members_representativeinvitation USING btree (invited_by_id);
CREATE INDEX members_returnround_opened_by_id_f7c6651a ON members_returnround USING btree (opened_by_id);
CREATE INDEX members_reviewreason_key_9200bf31_like ON members_reviewreason USING btree (key varchar_pattern_ops);
CREATE INDEX members_verdictballot_firm_id_ead7f78e ON members_verdictballot USING btree (firm_id);
CREATE INDEX members_verdictballot_round_id_3020fe38 ON members_verdictballot USING btree (round_id);
CREATE INDEX message_about ON post_message USING btree (about);
CREATE INDEX message_ask_at ON post_message USING btree (ask_at) WHERE (ask_at IS NOT NULL);
CREATE INDEX message_code_due ON post_message USING btree (next_try_at) WHERE ((secret_until IS NOT NULL) AND ((state)::text = 'waiting'::text));
CREATE INDEX message_next ON post_message USING btree (state, channel, is_bulk, next_try_at);
CREATE INDEX message_sent_as ON post_message USING btree (sent_as) WHERE (NOT ((sent_as)::text = ''::text));
CREATE INDEX message_sent_at ON post_message USING btree (channel, sent_at);
CREATE INDEX mfa_authenticator_user_id_0c3a50c0 ON mfa_authenticator USING btree (user_id);
CREATE UNIQUE INDEX need_one_of_a_state_purchase ON market_need USING btree (setad_number) WHERE ((setad_number IS NOT NULL) AND (NOT ((state)::text = 'withdrawn'::text)));
CREATE INDEX need_state_deadline ON market_need USING btree (state, deadline);
CREATE UNIQUE INDEX needanswer_one_chosen ON market_needanswer USING btree (need_id) WHERE ((state)::text = 'chosen'::text);
CREATE UNIQUE INDEX networkmember_once_at_a_time ON members_networkmember USING btree (network_id, firm_id) WHERE (left_on IS NULL);
CREATE UNIQUE INDEX networkofficer_once_at_a_time ON handover_networkofficer USING btree (network_id, user_id) WHERE (valid_to IS NULL);
CREATE INDEX notices_follow_follower_id_6d0548ec ON notices_follow USING btree (follower_id);
CREATE INDEX notices_notice_by_id_a4882b57 ON notices_notice USING btree (by_id);
CREATE INDEX notices_notice_capability_id_34febf05 ON notices_notice USING btree (capability_id);
CREATE INDEX notices_notice_from_firm_id_c25b6999 ON notices_notice USING btree (from_firm_id);
CREATE INDEX notices_notice_from_network_id_96b6ea43 ON notices_notice USING btree (from_network_id);
CREATE INDEX notices_notice_held_on_0d5ddb68 ON notices_notice USING btree (held_on);
CREATE INDEX notices_notice_institution_id_ff549f27 ON notices_notice USING btree (institution_id);
CREATE INDEX notices_notice_plan_id_f287ed88 ON notices_notice USING btree (plan_id);
CREATE INDEX notices_notice_section_id_176d1b88 ON notices_notice USING btree (section_id);
CREATE INDEX notices_notice_sent_at_3981980b ON notices_notice USING btree (sent_at);
CREATE INDEX notices_notice_to_network_id_c59fdbcc ON notices_notice USING btree (to_network_id);
CREATE INDEX notices_noticereply_by_id_7d556430 ON notices_noticereply USING btree (by_id);
CREATE INDEX notices_noticereply_firm_id_867e355f ON notices_noticereply USING btree (firm_id);
CREATE INDEX notices_noticereply_notice_id_fa5e8526 ON notices_noticereply USING btree (notice_id);
CREATE INDEX post_channelstate_channel_4b69237a_like ON post_channelstate USING btree (channel varchar_pattern_ops);
CREATE INDEX post_message_author_id_e67c6797 ON post_message USING btree (author_id);
CREATE INDEX post_message_key_69a8f294_like ON post_message USING btree (key varchar_pattern_ops);
CREATE INDEX post_message_owner_id_9b7a77a9 ON post_message USING btree (owner_id);
CREATE INDEX post_shortlink_code_hash_3629cc9e_like ON post_shortlink USING btree (code_hash varchar_pattern_ops);
CREATE INDEX post_signoflife_name_6ff49bdc_like ON post_signoflife USING btree (name varchar_pattern_ops);
CREATE INDEX progressentry_latest ON actionplans_progressentry USING btree (activity_id, id DESC);
CREATE INDEX progressentry_newest ON actionplans_progressentry USING btree (activity_id, as_of DESC, id DESC);
CREATE INDEX progressentry_unseen ON actionplans_progressentry USING btree (activity_id) WHERE (NOT is_seen);
CREATE UNIQUE INDEX publishedreturn_one_current ON members_publishedreturn USING btree (round_id, firm_id) WHERE (until IS NULL);
CREATE INDEX reach_jointactionplan_plan_id_300dcbf4 ON reach_jointactionplan USING btree (plan_id);
CREATE INDEX reach_visit_firm_id_a960448b ON reach_visit USING btree (firm_id);
CREATE INDEX reach_visit_plan_id_f7c7f88b ON reach_visit USING btree (plan_id);
CREATE INDEX reach_visit_visited_by_id_0b3ab2b6 ON reach_visit USING btree (visited_by_id);
CREATE INDEX reach_visit_visited_on_d8043831 ON reach_visit USING btree (visited_on);
CREATE INDEX reports_newsitem_date_f2d4c243 ON reports_newsitem USING btree (date);
CREATE INDEX reports_newsitem_meeting_id_08f713c9 ON reports_newsitem USING btree (meeting_id);
CREATE INDEX reports_newsitem_photo_id_ef65f60d ON reports_newsitem USING btree (photo_id);
CREATE INDEX reports_newsitem_plan_id_40091de1 ON reports_newsitem USING btree (plan_id);
CREATE UNIQUE INDEX representative_once_at_a_time ON members_representative USING btree (firm_id, user_id) WHERE (left_at IS NULL);
CREATE INDEX search_portalpage_name_9e0b3fdd_like ON search_portalpage USING btree (name varchar_pattern_ops);
CREATE INDEX search_searchentry_search_text_trigrams ON search_searchentry USING gin (search_text gin_trgm_ops);
CREATE UNIQUE INDEX seat_one_open_chair ON council_seat USING btree (role) WHERE ((alternate_for_id IS NULL) AND ((role)::text = 'chair'::text) AND (valid_to IS NULL));
CREATE INDEX statechange_newest ON filing_statechange USING btree (model, id DESC);
CREATE INDEX statechange_object ON filing_statechange USING btree (model, object_key);
CREATE UNIQUE INDEX staticcopy_one_waiting ON editions_staticcopy USING btree (state) WHERE ((state)::text = 'waiting'::text);
CREATE INDEX trainings_application_addition_to_id_a730c55c ON trainings_application USING btree (addition_to_id);
CREATE INDEX trainings_application_created_at_ca1754d0 ON trainings_application USING btree (created_at);
CREATE INDEX trainings_application_file_id_61f406ec ON trainings_application USING btree (file_id);
CREATE INDEX trainings_application_vacancy_id_a9c5bdb3 ON trainings_application USING btree (vacancy_id);
CREATE INDEX trainings_applicationreply_application_id_feeea0b1 ON trainings_applicationreply USING btree (application_id);
CREATE INDEX trainings_applicationreply_by_id_9229b667 ON trainings_applicationreply USING btree (by_id);
CREATE INDEX trainings_certificate_code_c60bd98a_like ON trainings_certificate USING btree (code varchar_pattern_ops);
CREATE INDEX trainings_certificate_enrolment_id_e34ada86 ON trainings_certificate USING btree (enrolment_id);
CREATE INDEX trainings_certificate_issued_by_id_63585e1d ON trainings_certificate USING btree (issued_by_id);
CREATE INDEX trainings_certificate_revoked_by_id_4cb63d5c ON trainings_certificate USING btree (revoked_by_id);
CREATE INDEX trainings_certificatejob_by_id_9678f5ff ON trainings_certificatejob USING btree (by_id);
CREATE INDEX trainings_certificatejob_course_id_3c6fb222 ON trainings_certificatejob USING btree (course_id);
CREATE INDEX trainings_certificatejob_file_id_cb96bc42 ON trainings_certificatejob USING btree (file_id);
CREATE INDEX trainings_course_capabilities_capability_id_60ebbe88 ON trainings_course_capabilities USING btree (capability_id);
CREATE INDEX trainings_course_capabilities_course_id_3d245943 ON trainings_course_capabilities USING btree (course_id);
CREATE INDEX trainings_course_plan_id_e79f61e2 ON trainings_course USING btree (plan_id);
CREATE INDEX trainings_course_provider_id_03b67810 ON trainings_course USING btree (provider_id);
CREATE INDEX trainings_course_sections_course_id_3e2283b0 ON trainings_course_sections USING btree (course_id);
CREATE INDEX trainings_course_sections_section_id_0a7a1f8d ON trainings_course_sections USING btree (section_id);
CREATE INDEX trainings_course_slug_cabf53d2_like ON trainings_course USING btree (slug varchar_pattern_ops);
CREATE INDEX trainings_course_sort_text_06bfc62e ON trainings_course USING btree (sort_text);
CREATE INDEX trainings_course_sort_text_06bfc62e_like ON trainings_course USING btree (sort_text varchar_pattern_ops);
CREATE INDEX trainings_course_starts_on_c99a71ac ON trainings_course USING btree (starts_on);
CREATE INDEX trainings_course_state_6b5d20ce ON trainings_course USING btree (state);
CREATE INDEX trainings_course_state_6b5d20ce_like ON trainings_course USING btree (state varchar_pattern_ops);
CREATE INDEX trainings_coursefeedback_enrolment_id_322831bb ON trainings_coursefeedback USING btree (enrolment_id);
CREATE INDEX trainings_coursesession_course_id_e83539e6 ON trainings_coursesession USING btree (course_id);
CREATE INDEX trainings_courseterms_course_id_eee0fb73 ON trainings_courseterms USING btree (course_id);
CREATE INDEX trainings_enrolment_course_id_ae998228 ON trainings_enrolment USING btree (course_id);
CREATE INDEX trainings_enrolment_enrolled_by_id_39775438 ON trainings_enrolment USING btree (enrolled_by_id);
CREATE INDEX trainings_enrolment_firm_id_a6b3459b ON trainings_enrolment USING btree (firm_id);
CREATE INDEX trainings_enrolment_learner_id_5337ab95 ON trainings_enrolment USING btree (learner_id);
CREATE INDEX trainings_enrolment_replaced_by_id_cb4360fd ON trainings_enrolment USING btree (replaced_by_id);
CREATE INDEX trainings_enrolment_state_8fbffef2 ON trainings_enrolment USING btree (state);
CREATE INDEX trainings_enrolment_state_8fbffef2_like ON trainings_enrolment USING btree (state varchar_pattern_ops);
CREATE INDEX trainings_enrolment_told_id_274c9e34 ON trainings_enrolment USING btree (told_id);
CREATE INDEX trainings_enrolmentrequest_course_id_250fc9cd ON trainings_enrolmentrequest USING btree (course_id);
CREATE INDEX trainings_enrolmentrequest_created_at_bb154537 ON trainings_enrolmentrequest USING btree (created_at);
CREATE INDEX trainings_enrolmentrequest_enrolment_id_335e565a ON trainings_enrolmentrequest USING btree (enrolment_id);
CREATE INDEX trainings_enrolmentrequest_firm_id_b23c4adb ON trainings_enrolmentrequest USING btree (firm_id);
CREATE INDEX trainings_enrolmentrequest_invited_by_id_23c2e4fd ON trainings_enrolmentrequest USING btree (invited_by_id);
CREATE INDEX trainings_enrolmentrequest_told_id_1d56d22d ON trainings_enrolmentrequest USING btree (told_id);
CREATE INDEX trainings_historicalcourse_history_date_f1e28c30 ON trainings_historicalcourse USING btree (history_date);
CREATE INDEX trainings_historicalcourse_history_user_id_922b0f09 ON trainings_historicalcourse USING btree (history_user_id);
CREATE INDEX trainings_historicalcourse_id_2802735c ON trainings_historicalcourse USING btree (id);
CREATE INDEX trainings_historicalcourse_plan_id_4060a3d5 ON trainings_historicalcourse USING btree (plan_id);
CREATE INDEX trainings_historicalcourse_provider_id_61f22617 ON trainings_historicalcourse USING btree (provider_id);
CREATE INDEX trainings_historicalcourse_slug_2254d063 ON trainings_historicalcourse USING btree (slug);
CREATE INDEX trainings_historicalcourse_slug_2254d063_like ON trainings_historicalcourse USING btree (slug varchar_pattern_ops);
CREATE INDEX trainings_historicalcourse_starts_on_04c39b0d ON trainings_historicalcourse USING btree (starts_on);
CREATE INDEX trainings_historicalcourse_state_64a8d8c3 ON trainings_historicalcourse USING btree (state);
CREATE INDEX trainings_historicalcourse_state_64a8d8c3_like ON trainings_historicalcourse USING btree (state varchar_pattern_ops);
CREATE INDEX trainings_learner_added_by_firm_id_f60ccdb8 ON trainings_learner USING btree (added_by_firm_id);
CREATE INDEX trainings_learner_email_e1ee8554_like ON trainings_learner USING btree (email varchar_pattern_ops);
CREATE INDEX trainings_learner_mobile_911508ae_like ON trainings_learner USING btree (mobile varchar_pattern_ops);
CREATE INDEX trainings_learner_sort_text_95100db8 ON trainings_learner USING btree (sort_text);
CREATE INDEX trainings_learner_sort_text_95100db8_like ON trainings_learner USING btree (sort_text varchar_pattern_ops);
CREATE INDEX trainings_publishedhires_counted_on_75acb8c8 ON trainings_publishedhires USING btree (counted_on);
CREATE INDEX trainings_publishedhires_vacancy_id_41405403 ON trainings_publishedhires USING btree (vacancy_id);
CREATE INDEX trainings_sessionattendance_enrolment_id_0a412e34 ON trainings_sessionattendance USING btree (enrolment_id);
CREATE INDEX trainings_sessionattendance_recorded_by_id_b7f5e304 ON trainings_sessionattendance USING btree (recorded_by_id);
CREATE INDEX trainings_sessionattendance_session_id_d28372c0 ON trainings_sessionattendance USING btree (session_id);
CREATE INDEX trainings_vacancy_capability_id_4ac6cc03 ON trainings_vacancy USING btree (capability_id);
CREATE INDEX trainings_vacancy_closed_on_7af43644 ON trainings_vacancy USING btree (closed_on);
CREATE INDEX trainings_vacancy_firm_id_dcaf98cb ON trainings_vacancy USING btree (firm_id);
CREATE INDEX trainings_vacancy_institution_id_f14b5a3e ON trainings_vacancy USING btree (institution_id);
CREATE INDEX trainings_vacancy_last_day_6703c40d ON trainings_vacancy USING btree (last_day);
CREATE INDEX trainings_vacancy_posted_by_id_ff9cfa21 ON trainings_vacancy USING btree (posted_by_id);
CREATE INDEX trainings_vacancy_state_f1512e93 ON trainings_vacancy USING btree (state);
CREATE INDEX trainings_vacancy_state_f1512e93_like ON trainings_vacancy USING btree (state varchar_pattern_ops);
CREATE UNIQUE INDEX unique_authenticator_type ON mfa_authenticator USING btree (user_id, type) WHERE ((type)::text = ANY ((ARRAY['totp'::character varying, 'recovery_codes'::character varying])::text[]));
CREATE UNIQUE INDEX unique_primary_email ON account_emailaddress USING btree (user_id, "primary") WHERE "primary";
CREATE UNIQUE INDEX unique_verified_email ON account_emailaddress USING btree (email) WHERE verified;
CREATE INDEX usersessions_usersession_session_key_fd35de43_like ON usersessions_usersession USING btree (session_key varchar_pattern_ops);
CREATE INDEX usersessions_usersession_user_id_af5e0a6d ON usersessions_usersession USING btree (user_id);
CREATE INDEX valuecorrection_row ON filing_valuecorrection USING btree (model, row_id);
CREATE INDEX verification_newest ON actionplans_verification USING btree (entry_id, id DESC);
CREATE INDEX verification_returns ON actionplans_verification USING btree (entry_id, reading_id) WHERE ((verdict)::text = 'returned'::text);
CREATE UNIQUE INDEX yearedition_one_a_proposal ON editions_yearedition USING btree (decision_id) WHERE ((state)::text = 'frozen'::text);
CREATE UNIQUE INDEX yearedition_one_draft_a_year ON editions_yearedition USING btree (year_id) WHERE ((state)::text = 'draft'::text);
CREATE UNIQUE INDEX yearedition_one_successor ON editions_yearedition USING btree (is_sample, previous) WHERE (NOT ((state)::text = 'draft'::text));
CREATE UNIQUE INDEX yearedition_one_valid_a_year ON editions_yearedition USING btree (year_id) WHERE ((state)::text = 'published'::text);
CREATE UNIQUE INDEX yearedition_place_once_a_chain ON editions_yearedition USING btree (is_sample, place) WHERE (NOT ((state)::text = 'draft'::text));
CREATE TRIGGER actionplans_baseline_no_update BEFORE UPDATE ON actionplans_baseline FOR EACH ROW EXECUTE FUNCTION actionplans_baseline_no_update();
CREATE TRIGGER actionplans_baselineactivity_no_update BEFORE UPDATE ON actionplans_baselineactivity FOR EACH ROW EXECUTE FUNCTION actionplans_baselineactivity_no_update();
CREATE TRIGGER actionplans_baselinetarget_no_update BEFORE UPDATE ON actionplans_baselinetarget FOR EACH ROW EXECUTE FUNCTION actionplans_baselinetarget_no_update();
CREATE TRIGGER actionplans_baselinewords_no_update BEFORE UPDATE ON actionplans_baselinewords FOR EACH ROW EXECUTE FUNCTION actionplans_baselinewords_no_update();
CREATE TRIGGER actionplans_formerreceipt_no_update BEFORE UPDATE ON actionplans_formerreceipt FOR EACH ROW WHEN (((NOT (new.file_id IS DISTINCT FROM old.file_id)) OR ((to_jsonb(new.*) - 'file_id'::text) <> (to_jsonb(old.*) - 'file_id'::text)))) EXECUTE FUNCTION actionplans_formerreceipt_no_update();
CREATE TRIGGER actionplans_indicatorreading_no_update BEFORE UPDATE ON actionplans_indicatorreading FOR EACH ROW WHEN ((old.is_seen OR (new.id IS DISTINCT FROM old.id) OR (new.as_of IS DISTINCT FROM old.as_of) OR (new.recorded_at IS DISTINCT FROM old.recorded_at) OR (new.value IS DISTINCT FROM old.value) OR (new.note IS DISTINCT FROM old.note) OR (new.indicator_id IS DISTINCT FROM old.indicator_id) OR (new.recorded_by_id IS DISTINCT FROM old.recorded_by_id) OR (new.is_automatic IS DISTINCT FROM old.is_automatic) OR (new.is_minimum IS DISTINCT FROM old.is_minimum))) EXECUTE FUNCTION actionplans_indicatorreading_no_update();
CREATE TRIGGER actionplans_monthlock_no_update BEFORE UPDATE ON actionplans_monthlock FOR EACH ROW EXECUTE FUNCTION actionplans_monthlock_no_update();
CREATE TRIGGER actionplans_payment_no_update BEFORE UPDATE ON actionplans_payment FOR EACH ROW WHEN (((NOT (new.file_id IS DISTINCT FROM old.file_id)) OR ((to_jsonb(new.*) - 'file_id'::text) <> (to_jsonb(old.*) - 'file_id'::text)))) EXECUTE FUNCTION actionplans_payment_no_update();
CREATE TRIGGER actionplans_paymentreversal_no_update BEFORE UPDATE ON actionplans_paymentreversal FOR EACH ROW EXECUTE FUNCTION actionplans_paymentreversal_no_update();
CREATE TRIGGER actionplans_progressentry_no_update BEFORE UPDATE ON actionplans_progressentry FOR EACH ROW WHEN ((old.is_seen OR (new.id IS DISTINCT FROM old.id) OR (new.as_of IS DISTINCT FROM old.as_of) OR (new.recorded_at IS DISTINCT FROM old.recorded_at) OR (new.percent IS DISTINCT FROM old.percent) OR (new.narrative IS DISTINCT FROM old.narrative) OR (new.fall_reason IS DISTINCT FROM old.fall_reason) OR (new.obstacle IS DISTINCT FROM old.obstacle) OR (new.corrective_action IS DISTINCT FROM old.corrective_action) OR (new.activity_id IS DISTINCT FROM old.activity_id) OR (new.recorded_by_id IS DISTINCT FROM old.recorded_by_id) OR (new.corrective_action_en IS DISTINCT FROM old.corrective_action_en) OR (new.obstacle_en IS DISTINCT FROM old.obstacle_en) OR ((new.progress_word)::text IS DISTINCT FROM (old.progress_word)::text))) EXECUTE FUNCTION actionplans_progressentry_no_update();
CREATE TRIGGER actionplans_supervisionvisit_no_update BEFORE UPDATE ON actionplans_supervisionvisit FOR EACH ROW EXECUTE FUNCTION actionplans_supervisionvisit_no_update();
CREATE TRIGGER actionplans_verification_no_update BEFORE UPDATE ON actionplans_verification FOR EACH ROW EXECUTE FUNCTION actionplans_verification_no_update();
CREATE TRIGGER actionplans_verification_seen AFTER INSERT ON actionplans_verification FOR EACH ROW EXECUTE FUNCTION actionplans_verification_seen();
CREATE TRIGGER council_correction_no_update BEFORE UPDATE ON council_correction FOR EACH ROW EXECUTE FUNCTION council_correction_no_update();
CREATE TRIGGER council_decision_no_update BEFORE UPDATE ON council_decision FOR EACH ROW WHEN (((old.state)::text = 'adopted'::text)) EXECUTE FUNCTION council_decision_no_update();
CREATE TRIGGER council_minutes_no_update BEFORE UPDATE ON council_minutes FOR EACH ROW EXECUTE FUNCTION council_minutes_no_update();
CREATE TRIGGER council_revocation_no_update BEFORE UPDATE ON council_revocation FOR EACH ROW EXECUTE FUNCTION council_revocation_no_update();
CREATE TRIGGER council_takenbackminutes_no_update BEFORE UPDATE ON council_takenbackminutes FOR EACH ROW EXECUTE FUNCTION council_takenbackminutes_no_update();
CREATE TRIGGER dues_payment_no_update BEFORE UPDATE ON dues_payment FOR EACH ROW EXECUTE FUNCTION dues_payment_no_update();
CREATE TRIGGER dues_reversal_no_update BEFORE UPDATE ON dues_reversal FOR EACH ROW EXECUTE FUNCTION dues_reversal_no_update();
CREATE TRIGGER editions_closingversion_no_update BEFORE UPDATE ON editions_closingversion FOR EACH ROW EXECUTE FUNCTION editions_closingversion_no_update();
CREATE TRIGGER editions_editionfile_no_update BEFORE UPDATE ON editions_editionfile FOR EACH ROW EXECUTE FUNCTION editions_editionfile_no_update();
CREATE TRIGGER editions_takenbackedition_no_update BEFORE UPDATE ON editions_takenbackedition FOR EACH ROW EXECUTE FUNCTION editions_takenbackedition_no_update();
CREATE TRIGGER editions_yearedition_no_update BEFORE UPDATE ON editions_yearedition FOR EACH ROW WHEN ((((old.state)::text <> 'draft'::text) AND ((old.year_id <> new.year_id) OR (old.number <> new.number) OR (old.as_of <> new.as_of) OR (old.erratum <> new.erratum) OR (old.erratum_en <> new.erratum_en) OR (old.document <> new.document) OR ((old.sha256)::text <> (new.sha256)::text) OR ((old.previous)::text <> (new.previous)::text) OR (old.place <> new.place) OR ((old.seal)::text <> (new.seal)::text) OR (old.frozen_at <> new.frozen_at) OR (old.is_sample <> new.is_sample) OR ((new.state)::text = 'draft'::text) OR (((old.state)::text = 'superseded'::text) AND ((new.state)::text <> 'superseded'::text)) OR (((old.state)::text = ANY ((ARRAY['published'::character varying, 'superseded'::character varying])::text[])) AND (((new.state)::text = ANY ((ARRAY['draft'::character varying, 'frozen'::character varying])::text[])) OR (old.decision_id <> new.decision_id) OR (new.decision_id IS NULL) OR (old.published_at <> new.published_at)))))) EXECUTE FUNCTION editions_yearedition_no_update();
CREATE TRIGGER filing_seal_no_update BEFORE UPDATE ON filing_seal FOR EACH ROW EXECUTE FUNCTION filing_seal_no_update();
CREATE TRIGGER filing_statechange_no_update BEFORE UPDATE ON filing_statechange FOR EACH ROW EXECUTE FUNCTION filing_statechange_no_update();
CREATE TRIGGER filing_storedfile_no_update BEFORE UPDATE ON filing_storedfile FOR EACH ROW EXECUTE FUNCTION filing_storedfile_no_update();
CREATE TRIGGER filing_valuecorrection_no_update BEFORE UPDATE ON filing_valuecorrection FOR EACH ROW EXECUTE FUNCTION filing_valuecorrection_no_update();
CREATE TRIGGER handover_assessment_no_update BEFORE UPDATE ON handover_assessment FOR EACH ROW EXECUTE FUNCTION handover_assessment_no_update();
CREATE TRIGGER handover_assessmentevidence_no_update BEFORE UPDATE ON handover_assessmentevidence FOR EACH ROW WHEN (((old.assessment_id <> new.assessment_id) OR (old.file_id <> new.file_id) OR ((old.caption)::text <> (new.caption)::text))) EXECUTE FUNCTION handover_assessmentevidence_no_update();
CREATE TRIGGER handover_handoverclosing_no_update BEFORE UPDATE ON handover_handoverclosing FOR EACH ROW WHEN (((old.state)::text = 'closed'::text)) EXECUTE FUNCTION handover_handoverclosing_no_update();
CREATE TRIGGER handover_roletransfer_no_update BEFORE UPDATE ON handover_roletransfer FOR EACH ROW EXECUTE FUNCTION handover_roletransfer_no_update();
CREATE TRIGGER ideas_ideascore_no_update BEFORE UPDATE ON ideas_ideascore FOR EACH ROW WHEN (old.is_final) EXECUTE FUNCTION ideas_ideascore_no_update();
CREATE TRIGGER market_casefigures_no_update BEFORE UPDATE ON market_casefigures FOR EACH ROW EXECUTE FUNCTION market_casefigures_no_update();
CREATE TRIGGER members_firmreview_no_update BEFORE UPDATE ON members_firmreview FOR EACH ROW EXECUTE FUNCTION members_firmreview_no_update();
CREATE TRIGGER trainings_certificate_no_update BEFORE UPDATE ON trainings_certificate FOR EACH ROW WHEN ((((old.code)::text <> (new.code)::text) OR ((old.sha256)::text <> (new.sha256)::text) OR (old.enrolment_id <> new.enrolment_id) OR ((new.payload <> '{}'::jsonb) AND ((old.payload <> new.payload) OR ((old.revoked_at IS NOT NULL) AND (NOT ((new.revoked_at IS NULL) AND (new.times_reinstated = (old.times_reinstated + 1))))))))) EXECUTE FUNCTION trainings_certificate_no_update();
ALTER TABLE ONLY account_emailaddress
    ADD CONSTRAINT account_emailaddress_user_id_2c513194_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY account_emailconfirmation
    ADD CONSTRAINT account_emailconfirm_email_address_id_5b7f8c58_fk_account_e FOREIGN KEY (email_address_id) REFERENCES account_emailaddress(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY accounts_earlieraddress
    ADD CONSTRAINT accounts_earlieraddress_user_id_5d440925_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY accounts_lastvisit
    ADD CONSTRAINT accounts_lastvisit_user_id_e68c50ea_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY accounts_user_groups
    ADD CONSTRAINT accounts_user_groups_group_id_bd11a704_fk_auth_group_id FOREIGN KEY (group_id) REFERENCES auth_group(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY accounts_user_groups
    ADD CONSTRAINT accounts_user_groups_user_id_52b62117_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY accounts_user_user_permissions
    ADD CONSTRAINT accounts_user_user_p_permission_id_113bb443_fk_auth_perm FOREIGN KEY (permission_id) REFERENCES auth_permission(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY accounts_user_user_permissions
    ADD CONSTRAINT accounts_user_user_p_user_id_e4f0a161_fk_accounts_ FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY accounts_waitingnote
    ADD CONSTRAINT accounts_waitingnote_user_id_0b062681_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_actionplan_partners
    ADD CONSTRAINT actionplans_actionpl_actionplan_id_37c41b9b_fk_actionpla FOREIGN KEY (actionplan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_actionplan_sections
    ADD CONSTRAINT actionplans_actionpl_actionplan_id_3b3f8048_fk_actionpla FOREIGN KEY (actionplan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_actionplan
    ADD CONSTRAINT actionplans_actionpl_approved_by_id_e989c780_fk_council_d FOREIGN KEY (approved_by_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_actionplan
    ADD CONSTRAINT actionplans_actionpl_copied_from_id_af4781b7_fk_actionpla FOREIGN KEY (copied_from_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_actionplan_partners
    ADD CONSTRAINT actionplans_actionpl_institution_id_b1325e5d_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_actionplan
    ADD CONSTRAINT actionplans_actionpl_lead_id_19d59286_fk_council_i FOREIGN KEY (lead_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_actionplan_sections
    ADD CONSTRAINT actionplans_actionpl_section_id_6ae3abd4_fk_council_s FOREIGN KEY (section_id) REFERENCES council_section(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_actionplan
    ADD CONSTRAINT actionplans_actionpl_stopped_by_id_072ae8a3_fk_council_d FOREIGN KEY (stopped_by_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_actionplan
    ADD CONSTRAINT actionplans_actionpl_year_id_d48de4df_fk_council_p FOREIGN KEY (year_id) REFERENCES council_programyear(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_activity
    ADD CONSTRAINT actionplans_activity_continues_id_e283078c_fk_actionpla FOREIGN KEY (continues_id) REFERENCES actionplans_activity(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_activity
    ADD CONSTRAINT actionplans_activity_plan_id_8fae34b7_fk_actionpla FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_baselineactivity
    ADD CONSTRAINT actionplans_baseline_activity_id_23201dbb_fk_actionpla FOREIGN KEY (activity_id) REFERENCES actionplans_activity(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_baselinetarget
    ADD CONSTRAINT actionplans_baseline_baseline_id_6640c08d_fk_actionpla FOREIGN KEY (baseline_id) REFERENCES actionplans_baseline(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_baselineactivity
    ADD CONSTRAINT actionplans_baseline_baseline_id_6e51e759_fk_actionpla FOREIGN KEY (baseline_id) REFERENCES actionplans_baseline(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_baselinewords
    ADD CONSTRAINT actionplans_baseline_baseline_id_ba4e0014_fk_actionpla FOREIGN KEY (baseline_id) REFERENCES actionplans_baseline(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_baseline
    ADD CONSTRAINT actionplans_baseline_decision_id_e9b74cd6_fk_council_d FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_baselinetarget
    ADD CONSTRAINT actionplans_baseline_indicator_id_3472ad41_fk_actionpla FOREIGN KEY (indicator_id) REFERENCES actionplans_indicator(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_baseline
    ADD CONSTRAINT actionplans_baseline_plan_id_53be4547_fk_actionpla FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_evidence
    ADD CONSTRAINT actionplans_evidence_added_by_id_f0d35e6f_fk_accounts_user_id FOREIGN KEY (added_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_evidence
    ADD CONSTRAINT actionplans_evidence_entry_id_de8345ab_fk_actionpla FOREIGN KEY (entry_id) REFERENCES actionplans_progressentry(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_evidence
    ADD CONSTRAINT actionplans_evidence_file_id_c50abe1b_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_evidence
    ADD CONSTRAINT actionplans_evidence_reading_id_16cc01ec_fk_actionpla FOREIGN KEY (reading_id) REFERENCES actionplans_indicatorreading(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_evidence
    ADD CONSTRAINT actionplans_evidence_thumbnail_id_725df0fe_fk_filing_st FOREIGN KEY (thumbnail_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_formerreceipt
    ADD CONSTRAINT actionplans_formerre_file_id_fb190d06_fk_filing_st FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_formerreceipt
    ADD CONSTRAINT actionplans_formerre_payment_id_4e1db80b_fk_actionpla FOREIGN KEY (payment_id) REFERENCES actionplans_payment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_formerreceipt
    ADD CONSTRAINT actionplans_formerreceipt_by_id_0b184bc3_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_funding
    ADD CONSTRAINT actionplans_funding_decision_id_aa621e2c_fk_council_decision_id FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_funding
    ADD CONSTRAINT actionplans_funding_institution_id_5ad54ecc_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_funding
    ADD CONSTRAINT actionplans_funding_plan_id_0bb96283_fk_actionpla FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_historicalactivity
    ADD CONSTRAINT actionplans_historic_history_user_id_828af19a_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_historicalplanproposal
    ADD CONSTRAINT actionplans_historic_history_user_id_8f28fcf4_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_historicalfunding
    ADD CONSTRAINT actionplans_historic_history_user_id_aa8fda16_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_historicalactionplan
    ADD CONSTRAINT actionplans_historic_history_user_id_ba184875_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_historicalindicator
    ADD CONSTRAINT actionplans_historic_history_user_id_f4b080fa_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_indicator
    ADD CONSTRAINT actionplans_indicato_copied_from_id_ca0ef893_fk_actionpla FOREIGN KEY (copied_from_id) REFERENCES actionplans_indicator(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_indicatorreading
    ADD CONSTRAINT actionplans_indicato_indicator_id_1a8dd93c_fk_actionpla FOREIGN KEY (indicator_id) REFERENCES actionplans_indicator(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_indicator
    ADD CONSTRAINT actionplans_indicato_plan_id_9edf17cb_fk_actionpla FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_indicatorreading
    ADD CONSTRAINT actionplans_indicato_recorded_by_id_1e861422_fk_accounts_ FOREIGN KEY (recorded_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_indicator
    ADD CONSTRAINT actionplans_indicato_replaces_id_a5563d14_fk_actionpla FOREIGN KEY (replaces_id) REFERENCES actionplans_indicator(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_leadreport
    ADD CONSTRAINT actionplans_leadrepo_activity_id_f558785c_fk_actionpla FOREIGN KEY (activity_id) REFERENCES actionplans_activity(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_leadreport
    ADD CONSTRAINT actionplans_leadrepo_answered_by_id_d0ebeb41_fk_accounts_ FOREIGN KEY (answered_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_leadreport
    ADD CONSTRAINT actionplans_leadrepo_entry_id_90fb0c37_fk_actionpla FOREIGN KEY (entry_id) REFERENCES actionplans_progressentry(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_leadreport
    ADD CONSTRAINT actionplans_leadrepo_indicator_id_8e3493eb_fk_actionpla FOREIGN KEY (indicator_id) REFERENCES actionplans_indicator(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_leadreport
    ADD CONSTRAINT actionplans_leadrepo_institution_id_6ad03641_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_leadreport
    ADD CONSTRAINT actionplans_leadrepo_reading_id_54597dc9_fk_actionpla FOREIGN KEY (reading_id) REFERENCES actionplans_indicatorreading(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_leadreport
    ADD CONSTRAINT actionplans_leadreport_file_id_1386aa19_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_leadreport
    ADD CONSTRAINT actionplans_leadreport_sent_by_id_2fb3deff_fk_accounts_user_id FOREIGN KEY (sent_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_monthlock
    ADD CONSTRAINT actionplans_monthloc_year_id_474f27a9_fk_council_p FOREIGN KEY (year_id) REFERENCES council_programyear(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_monthlock
    ADD CONSTRAINT actionplans_monthlock_by_id_21aafcc5_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_papercorrection
    ADD CONSTRAINT actionplans_papercor_decision_id_19f1ceae_fk_council_d FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_papercorrection
    ADD CONSTRAINT actionplans_papercor_original_id_ee98d99e_fk_council_d FOREIGN KEY (original_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_papercorrection
    ADD CONSTRAINT actionplans_papercor_plan_id_4b948d47_fk_actionpla FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_papercorrection
    ADD CONSTRAINT actionplans_papercor_recorded_by_id_f2ceffdb_fk_accounts_ FOREIGN KEY (recorded_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_papercorrection
    ADD CONSTRAINT actionplans_papercor_reviewed_by_id_4c74fda0_fk_accounts_ FOREIGN KEY (reviewed_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_papercorrection
    ADD CONSTRAINT actionplans_papercor_scan_id_7fa32272_fk_filing_st FOREIGN KEY (scan_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_papercorrection
    ADD CONSTRAINT actionplans_papercor_year_id_8bb8f079_fk_council_p FOREIGN KEY (year_id) REFERENCES council_programyear(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_payment
    ADD CONSTRAINT actionplans_payment_file_id_b58124cb_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_payment
    ADD CONSTRAINT actionplans_payment_funding_id_1effbe5b_fk_actionpla FOREIGN KEY (funding_id) REFERENCES actionplans_funding(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_payment
    ADD CONSTRAINT actionplans_payment_recorded_by_id_dfbd457e_fk_accounts_user_id FOREIGN KEY (recorded_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_paymentreversal
    ADD CONSTRAINT actionplans_paymentr_payment_id_6d9e03dd_fk_actionpla FOREIGN KEY (payment_id) REFERENCES actionplans_payment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_paymentreversal
    ADD CONSTRAINT actionplans_paymentreversal_by_id_c4cc150a_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_planproposal
    ADD CONSTRAINT actionplans_planprop_decision_id_c98721fc_fk_council_d FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_planproposal
    ADD CONSTRAINT actionplans_planprop_plan_id_d0449655_fk_actionpla FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_progressentry
    ADD CONSTRAINT actionplans_progress_activity_id_d81b38f9_fk_actionpla FOREIGN KEY (activity_id) REFERENCES actionplans_activity(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_progressentry
    ADD CONSTRAINT actionplans_progress_recorded_by_id_c3bd50f2_fk_accounts_ FOREIGN KEY (recorded_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_supervisionvisit_plans
    ADD CONSTRAINT actionplans_supervis_actionplan_id_848cc418_fk_actionpla FOREIGN KEY (actionplan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_supervisionvisit
    ADD CONSTRAINT actionplans_supervis_file_id_d43b70f5_fk_filing_st FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_supervisionvisit_plans
    ADD CONSTRAINT actionplans_supervis_supervisionvisit_id_da45924e_fk_actionpla FOREIGN KEY (supervisionvisit_id) REFERENCES actionplans_supervisionvisit(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_supervisionvisit
    ADD CONSTRAINT actionplans_supervis_year_id_d00f6555_fk_council_p FOREIGN KEY (year_id) REFERENCES council_programyear(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_supervisionvisit
    ADD CONSTRAINT actionplans_supervisionvisit_by_id_cb730697_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_verification
    ADD CONSTRAINT actionplans_verifica_entry_id_cb8afebb_fk_actionpla FOREIGN KEY (entry_id) REFERENCES actionplans_progressentry(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_verification
    ADD CONSTRAINT actionplans_verifica_reading_id_57185bcc_fk_actionpla FOREIGN KEY (reading_id) REFERENCES actionplans_indicatorreading(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_verification
    ADD CONSTRAINT actionplans_verifica_visit_id_d2b98fac_fk_actionpla FOREIGN KEY (visit_id) REFERENCES actionplans_supervisionvisit(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_verification
    ADD CONSTRAINT actionplans_verification_by_id_3e2653a9_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY actionplans_visitwithdrawal
    ADD CONSTRAINT actionplans_visitwit_visit_id_98b1aa27_fk_actionpla FOREIGN KEY (visit_id) REFERENCES actionplans_supervisionvisit(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY auth_group_permissions
    ADD CONSTRAINT auth_group_permissio_permission_id_84c5c92e_fk_auth_perm FOREIGN KEY (permission_id) REFERENCES auth_permission(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY auth_group_permissions
    ADD CONSTRAINT auth_group_permissions_group_id_b120cbf9_fk_auth_group_id FOREIGN KEY (group_id) REFERENCES auth_group(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY auth_permission
    ADD CONSTRAINT auth_permission_content_type_id_2f476e4b_fk_django_co FOREIGN KEY (content_type_id) REFERENCES django_content_type(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_actionitem
    ADD CONSTRAINT council_actionitem_agenda_item_id_1c4ba018_fk_council_a FOREIGN KEY (agenda_item_id) REFERENCES council_agendaitem(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_actionitem
    ADD CONSTRAINT council_actionitem_decision_id_7c8239f0_fk_council_decision_id FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_actionitem
    ADD CONSTRAINT council_actionitem_institution_id_839781e7_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_actionitem
    ADD CONSTRAINT council_actionitem_meeting_id_f6726fea_fk_council_meeting_id FOREIGN KEY (meeting_id) REFERENCES council_meeting(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_actionitem
    ADD CONSTRAINT council_actionitem_reported_by_id_ba49ff5d_fk_accounts_user_id FOREIGN KEY (reported_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_actionitem
    ADD CONSTRAINT council_actionitem_seat_id_bd43da3c_fk_council_seat_id FOREIGN KEY (seat_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_agendaitem
    ADD CONSTRAINT council_agendaitem_carried_from_id_2406c591_fk_council_a FOREIGN KEY (carried_from_id) REFERENCES council_agendaitem(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_agendaitem
    ADD CONSTRAINT council_agendaitem_draft_year_id_cec8fe05_fk_council_p FOREIGN KEY (draft_year_id) REFERENCES council_programyear(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_agendaitem
    ADD CONSTRAINT council_agendaitem_meeting_id_8af45437_fk_council_meeting_id FOREIGN KEY (meeting_id) REFERENCES council_meeting(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_agreement
    ADD CONSTRAINT council_agreement_file_id_444e8c21_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_agreement
    ADD CONSTRAINT council_agreement_institution_id_e16fd8d3_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_attendance
    ADD CONSTRAINT council_attendance_institution_id_85138948_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_attendance
    ADD CONSTRAINT council_attendance_meeting_id_a77df384_fk_council_meeting_id FOREIGN KEY (meeting_id) REFERENCES council_meeting(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_attendance
    ADD CONSTRAINT council_attendance_seat_id_6e717746_fk_council_seat_id FOREIGN KEY (seat_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_ballot
    ADD CONSTRAINT council_ballot_decision_id_3cb617df_fk_council_decision_id FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_ballot
    ADD CONSTRAINT council_ballot_rule_id_f7d04e61_fk_council_mailrule_id FOREIGN KEY (rule_id) REFERENCES council_mailrule(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_ballot
    ADD CONSTRAINT council_ballot_sent_by_id_3e28e1d6_fk_accounts_user_id FOREIGN KEY (sent_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_ballotpaper
    ADD CONSTRAINT council_ballotpaper_ballot_id_19a6dcd8_fk_council_ballot_id FOREIGN KEY (ballot_id) REFERENCES council_ballot(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_ballotpaper
    ADD CONSTRAINT council_ballotpaper_message_id_f461a44d_fk_post_message_id FOREIGN KEY (message_id) REFERENCES post_message(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_ballotpaper
    ADD CONSTRAINT council_ballotpaper_recorded_by_id_3cfe67a2_fk_accounts_user_id FOREIGN KEY (recorded_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_ballotpaper
    ADD CONSTRAINT council_ballotpaper_seat_id_f68a652f_fk_council_seat_id FOREIGN KEY (seat_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_brandversion
    ADD CONSTRAINT council_brandversion_logo_id_528d98a7_fk_filing_storedfile_id FOREIGN KEY (logo_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_cluster
    ADD CONSTRAINT council_cluster_host_institution_id_a9a2c8be_fk_council_i FOREIGN KEY (host_institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_cluster
    ADD CONSTRAINT council_cluster_logo_id_a120176c_fk_filing_storedfile_id FOREIGN KEY (logo_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_cluster
    ADD CONSTRAINT council_cluster_picture_id_eefe42f2_fk_filing_storedfile_id FOREIGN KEY (picture_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_comment
    ADD CONSTRAINT council_comment_agenda_item_id_e3eac689_fk_council_a FOREIGN KEY (agenda_item_id) REFERENCES council_agendaitem(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_comment
    ADD CONSTRAINT council_comment_entered_by_id_e4b80e67_fk_accounts_user_id FOREIGN KEY (entered_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_comment
    ADD CONSTRAINT council_comment_remark_id_c68d4d05_fk_council_remark_id FOREIGN KEY (remark_id) REFERENCES council_remark(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_comment
    ADD CONSTRAINT council_comment_seat_id_bc6003a4_fk_council_seat_id FOREIGN KEY (seat_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_correction
    ADD CONSTRAINT council_correction_by_id_6e02cfa1_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_correction
    ADD CONSTRAINT council_correction_meeting_id_f961a24a_fk_council_meeting_id FOREIGN KEY (meeting_id) REFERENCES council_meeting(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_decision
    ADD CONSTRAINT council_decision_agenda_item_id_3b83b2d7_fk_council_a FOREIGN KEY (agenda_item_id) REFERENCES council_agendaitem(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_decision
    ADD CONSTRAINT council_decision_recorded_by_id_56d76178_fk_accounts_user_id FOREIGN KEY (recorded_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_decision
    ADD CONSTRAINT council_decision_source_id_2cd11842_fk_council_source_id FOREIGN KEY (source_id) REFERENCES council_source(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_decision
    ADD CONSTRAINT council_decision_supersedes_id_26ced494_fk_council_decision_id FOREIGN KEY (supersedes_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_decisionwords
    ADD CONSTRAINT council_decisionword_decision_id_3c8a75fc_fk_council_d FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_editordraft
    ADD CONSTRAINT council_editordraft_meeting_id_88b37309_fk_council_meeting_id FOREIGN KEY (meeting_id) REFERENCES council_meeting(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_editordraft
    ADD CONSTRAINT council_editordraft_user_id_1eeb992e_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_historicalactionitem
    ADD CONSTRAINT council_historicalac_history_user_id_0636adb0_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_historicalagreement
    ADD CONSTRAINT council_historicalag_history_user_id_b48792ae_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_historicalinstitution
    ADD CONSTRAINT council_historicalin_history_user_id_3aec3095_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_historicalmeeting
    ADD CONSTRAINT council_historicalme_history_user_id_0794fa95_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_historicalseat
    ADD CONSTRAINT council_historicalse_history_user_id_f41e41bd_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_institution
    ADD CONSTRAINT council_institution_logo_id_e80d0fbb_fk_filing_storedfile_id FOREIGN KEY (logo_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_institutionagent
    ADD CONSTRAINT council_institutiona_institution_id_ccbcb44c_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_institutionagent
    ADD CONSTRAINT council_institutionagent_user_id_beb27803_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_interest
    ADD CONSTRAINT council_interest_agenda_item_id_34de109b_fk_council_a FOREIGN KEY (agenda_item_id) REFERENCES council_agendaitem(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_interest
    ADD CONSTRAINT council_interest_attendance_id_d77ed893_fk_council_a FOREIGN KEY (attendance_id) REFERENCES council_attendance(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_invitation
    ADD CONSTRAINT council_invitation_meeting_id_f7843490_fk_council_meeting_id FOREIGN KEY (meeting_id) REFERENCES council_meeting(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_invitation
    ADD CONSTRAINT council_invitation_message_id_6e5cddbf_fk_post_message_id FOREIGN KEY (message_id) REFERENCES post_message(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_invitation
    ADD CONSTRAINT council_invitation_seat_id_2964e15d_fk_council_seat_id FOREIGN KEY (seat_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_meeting
    ADD CONSTRAINT council_meeting_presider_id_e5d9fe9e_fk_council_seat_id FOREIGN KEY (presider_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_meeting
    ADD CONSTRAINT council_meeting_source_id_4f853ba4_fk_council_source_id FOREIGN KEY (source_id) REFERENCES council_source(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_meeting
    ADD CONSTRAINT council_meeting_year_id_95f95b4e_fk_council_programyear_id FOREIGN KEY (year_id) REFERENCES council_programyear(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_meetingfile
    ADD CONSTRAINT council_meetingfile_added_by_id_61d07d1d_fk_accounts_user_id FOREIGN KEY (added_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_meetingfile
    ADD CONSTRAINT council_meetingfile_agenda_item_id_56a4dde7_fk_council_a FOREIGN KEY (agenda_item_id) REFERENCES council_agendaitem(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_meetingfile
    ADD CONSTRAINT council_meetingfile_file_id_92d82201_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_meetingfile
    ADD CONSTRAINT council_meetingfile_made_for_id_ee28d983_fk_council_decision_id FOREIGN KEY (made_for_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_meetingfile
    ADD CONSTRAINT council_meetingfile_meeting_id_37641564_fk_council_meeting_id FOREIGN KEY (meeting_id) REFERENCES council_meeting(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_minutes
    ADD CONSTRAINT council_minutes_confirmed_by_id_098114a7_fk_accounts_user_id FOREIGN KEY (confirmed_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_minutes
    ADD CONSTRAINT council_minutes_meeting_id_62108f8f_fk_council_meeting_id FOREIGN KEY (meeting_id) REFERENCES council_meeting(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_paperminutes
    ADD CONSTRAINT council_paperminutes_decision_id_d7041770_fk_council_d FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_paperminutes
    ADD CONSTRAINT council_paperminutes_scan_id_d5a97efa_fk_filing_storedfile_id FOREIGN KEY (scan_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_remark
    ADD CONSTRAINT council_remark_agenda_item_id_f2216fe8_fk_council_agendaitem_id FOREIGN KEY (agenda_item_id) REFERENCES council_agendaitem(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_remark
    ADD CONSTRAINT council_remark_institution_id_eb1168ac_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_remark
    ADD CONSTRAINT council_remark_seat_id_dad7c30d_fk_council_seat_id FOREIGN KEY (seat_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_revocation
    ADD CONSTRAINT council_revocation_by_id_0896fa48_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_revocation
    ADD CONSTRAINT council_revocation_decision_id_574cad09_fk_council_decision_id FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_seat
    ADD CONSTRAINT council_seat_alternate_for_id_8ab70529_fk_council_seat_id FOREIGN KEY (alternate_for_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_seat
    ADD CONSTRAINT council_seat_elected_by_id_f1810399_fk_council_decision_id FOREIGN KEY (elected_by_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_seat
    ADD CONSTRAINT council_seat_institution_id_099e743b_fk_council_institution_id FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_seat
    ADD CONSTRAINT council_seat_user_id_5793eb01_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_seatelection
    ADD CONSTRAINT council_seatelection_decision_id_487bcc52_fk_council_d FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_seatelection
    ADD CONSTRAINT council_seatelection_institution_id_7fc17dca_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_seatelection
    ADD CONSTRAINT council_seatelection_opened_seat_id_659d7b03_fk_council_seat_id FOREIGN KEY (opened_seat_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_seatelection
    ADD CONSTRAINT council_seatelection_replaces_id_94adbc75_fk_council_seat_id FOREIGN KEY (replaces_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_seatelection
    ADD CONSTRAINT council_seatelection_user_id_b14b555a_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_statement
    ADD CONSTRAINT council_statement_source_id_3fbc9448_fk_council_source_id FOREIGN KEY (source_id) REFERENCES council_source(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_takenbackminutes
    ADD CONSTRAINT council_takenbackmin_confirmed_by_id_0c9c11c3_fk_accounts_ FOREIGN KEY (confirmed_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_takenbackminutes
    ADD CONSTRAINT council_takenbackmin_meeting_id_f003f5e4_fk_council_m FOREIGN KEY (meeting_id) REFERENCES council_meeting(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_takenbackminutes
    ADD CONSTRAINT council_takenbackminutes_by_id_51c2436a_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_vote
    ADD CONSTRAINT council_vote_decision_id_6bb5ba7c_fk_council_decision_id FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY council_vote
    ADD CONSTRAINT council_vote_seat_id_ad59792b_fk_council_seat_id FOREIGN KEY (seat_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY django_admin_log
    ADD CONSTRAINT django_admin_log_content_type_id_c4bce8eb_fk_django_co FOREIGN KEY (content_type_id) REFERENCES django_content_type(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY django_admin_log
    ADD CONSTRAINT django_admin_log_user_id_c564eba6_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_charge
    ADD CONSTRAINT dues_charge_firm_id_66a5b39b_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_charge
    ADD CONSTRAINT dues_charge_merged_into_id_228c1291_fk_dues_charge_id FOREIGN KEY (merged_into_id) REFERENCES dues_charge(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_charge
    ADD CONSTRAINT dues_charge_schedule_id_cb859497_fk_dues_feeschedule_id FOREIGN KEY (schedule_id) REFERENCES dues_feeschedule(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_feeschedule
    ADD CONSTRAINT dues_feeschedule_network_id_75e89a1c_fk_members_network_id FOREIGN KEY (network_id) REFERENCES members_network(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_historicalfeeschedule
    ADD CONSTRAINT dues_historicalfeesc_history_user_id_234a0511_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_payment
    ADD CONSTRAINT dues_payment_charge_id_17d09596_fk_dues_charge_id FOREIGN KEY (charge_id) REFERENCES dues_charge(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_payment
    ADD CONSTRAINT dues_payment_enrolment_id_6416a877_fk_trainings_enrolment_id FOREIGN KEY (enrolment_id) REFERENCES trainings_enrolment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_payment
    ADD CONSTRAINT dues_payment_recorded_by_id_a39aed7e_fk_accounts_user_id FOREIGN KEY (recorded_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_publishedpayment
    ADD CONSTRAINT dues_publishedpayment_payment_id_9ebcd6bc_fk_dues_payment_id FOREIGN KEY (payment_id) REFERENCES dues_payment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_receipt
    ADD CONSTRAINT dues_receipt_charge_id_90b27bc9_fk_dues_charge_id FOREIGN KEY (charge_id) REFERENCES dues_charge(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_receipt
    ADD CONSTRAINT dues_receipt_file_id_aa529fb9_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_receipt
    ADD CONSTRAINT dues_receipt_payment_id_dfda0aab_fk_dues_payment_id FOREIGN KEY (payment_id) REFERENCES dues_payment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_receipt
    ADD CONSTRAINT dues_receipt_sent_by_id_164e11a6_fk_accounts_user_id FOREIGN KEY (sent_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_reversal
    ADD CONSTRAINT dues_reversal_by_id_eb8c6ae8_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY dues_reversal
    ADD CONSTRAINT dues_reversal_payment_id_5c99d25f_fk_dues_payment_id FOREIGN KEY (payment_id) REFERENCES dues_payment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_closingversion
    ADD CONSTRAINT editions_closingvers_published_by_id_7c926f3d_fk_accounts_ FOREIGN KEY (published_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_editionfile
    ADD CONSTRAINT editions_editionfile_edition_id_2caa38c2_fk_editions_ FOREIGN KEY (edition_id) REFERENCES editions_yearedition(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_editionfile
    ADD CONSTRAINT editions_editionfile_file_id_3a4bdfc0_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_editionjob
    ADD CONSTRAINT editions_editionjob_by_id_1623a947_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_editionjob
    ADD CONSTRAINT editions_editionjob_edition_id_53d21846_fk_editions_ FOREIGN KEY (edition_id) REFERENCES editions_yearedition(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_editionnote
    ADD CONSTRAINT editions_editionnote_by_id_878ba8b0_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_editionnote
    ADD CONSTRAINT editions_editionnote_edition_id_8b52db87_fk_editions_ FOREIGN KEY (edition_id) REFERENCES editions_yearedition(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_staticcopy
    ADD CONSTRAINT editions_staticcopy_by_id_e31878ba_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_staticcopy
    ADD CONSTRAINT editions_staticcopy_file_id_6b3bb11d_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_takenbackedition
    ADD CONSTRAINT editions_takenbacked_edition_id_c4390ccd_fk_editions_ FOREIGN KEY (edition_id) REFERENCES editions_yearedition(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_takenbackedition
    ADD CONSTRAINT editions_takenbackedition_by_id_771e0304_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_yearedition
    ADD CONSTRAINT editions_yearedition_begun_by_id_3c0306a5_fk_accounts_user_id FOREIGN KEY (begun_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_yearedition
    ADD CONSTRAINT editions_yearedition_decision_id_24e3b9d8_fk_council_d FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_yearedition
    ADD CONSTRAINT editions_yearedition_frozen_by_id_b95a20c5_fk_accounts_user_id FOREIGN KEY (frozen_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY editions_yearedition
    ADD CONSTRAINT editions_yearedition_year_id_bbb0ad41_fk_council_programyear_id FOREIGN KEY (year_id) REFERENCES council_programyear(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY filing_idempotencykey
    ADD CONSTRAINT filing_idempotencykey_user_id_10f93054_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY filing_importbatch
    ADD CONSTRAINT filing_importbatch_by_id_5757f506_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY filing_importbatch
    ADD CONSTRAINT filing_importbatch_undone_by_id_6886c220_fk_accounts_user_id FOREIGN KEY (undone_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY filing_statechange
    ADD CONSTRAINT filing_statechange_by_id_996a608c_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY filing_storedfile
    ADD CONSTRAINT filing_storedfile_uploaded_by_id_cc93b946_fk_accounts_user_id FOREIGN KEY (uploaded_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY filing_valuecorrection
    ADD CONSTRAINT filing_valuecorrection_by_id_7c103c16_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY filing_withholding
    ADD CONSTRAINT filing_withholding_file_id_7d1a8466_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_assessment
    ADD CONSTRAINT handover_assessment_by_id_08ccaf3b_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_assessment
    ADD CONSTRAINT handover_assessment_criterion_id_a308c9a9_fk_handover_ FOREIGN KEY (criterion_id) REFERENCES handover_criterion(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_assessmentevidence
    ADD CONSTRAINT handover_assessmente_added_by_id_9b06ee34_fk_accounts_ FOREIGN KEY (added_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_assessmentevidence
    ADD CONSTRAINT handover_assessmente_assessment_id_b22f96ac_fk_handover_ FOREIGN KEY (assessment_id) REFERENCES handover_assessment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_assessmentevidence
    ADD CONSTRAINT handover_assessmente_file_id_61cd7fa3_fk_filing_st FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_criterion
    ADD CONSTRAINT handover_criterion_confirmed_by_id_fb4c88a0_fk_council_d FOREIGN KEY (confirmed_by_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_duty
    ADD CONSTRAINT handover_duty_accepted_by_id_de05eda6_fk_accounts_user_id FOREIGN KEY (accepted_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_duty
    ADD CONSTRAINT handover_duty_holder_id_67734fd1_fk_council_institution_id FOREIGN KEY (holder_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_duty
    ADD CONSTRAINT handover_duty_holder_seat_id_7d91eae8_fk_council_seat_id FOREIGN KEY (holder_seat_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_duty
    ADD CONSTRAINT handover_duty_receiver_id_d4e385cd_fk_members_network_id FOREIGN KEY (receiver_id) REFERENCES members_network(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_duty
    ADD CONSTRAINT handover_duty_transferred_by_id_e7b9f0eb_fk_accounts_user_id FOREIGN KEY (transferred_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_export
    ADD CONSTRAINT handover_export_by_id_0c6ee01c_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_export
    ADD CONSTRAINT handover_export_file_id_89bd9e7f_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_handoverclosing
    ADD CONSTRAINT handover_handoverclo_decision_id_eb2c47da_fk_council_d FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_handoverclosing
    ADD CONSTRAINT handover_handoverclo_proposed_by_id_e0b09f50_fk_accounts_ FOREIGN KEY (proposed_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_networkofficer
    ADD CONSTRAINT handover_networkoffi_network_id_8378930f_fk_members_n FOREIGN KEY (network_id) REFERENCES members_network(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_networkofficer
    ADD CONSTRAINT handover_networkofficer_user_id_8bbe8b72_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_roletransfer
    ADD CONSTRAINT handover_roletransfer_arriving_id_68f610fe_fk_accounts_user_id FOREIGN KEY (arriving_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_roletransfer
    ADD CONSTRAINT handover_roletransfer_by_id_a18faff4_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY handover_roletransfer
    ADD CONSTRAINT handover_roletransfer_leaving_id_f8662df4_fk_accounts_user_id FOREIGN KEY (leaving_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_historicalideacall
    ADD CONSTRAINT ideas_historicalidea_history_user_id_448f85bb_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_idea
    ADD CONSTRAINT ideas_idea_activity_id_edf61c9d_fk_actionplans_activity_id FOREIGN KEY (activity_id) REFERENCES actionplans_activity(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_idea
    ADD CONSTRAINT ideas_idea_agenda_item_id_69be817b_fk_council_agendaitem_id FOREIGN KEY (agenda_item_id) REFERENCES council_agendaitem(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_idea
    ADD CONSTRAINT ideas_idea_call_id_886bd1d7_fk_ideas_ideacall_id FOREIGN KEY (call_id) REFERENCES ideas_ideacall(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_idea
    ADD CONSTRAINT ideas_idea_decision_id_924c7ebe_fk_council_decision_id FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_idea
    ADD CONSTRAINT ideas_idea_firm_id_304146e1_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_idea
    ADD CONSTRAINT ideas_idea_plan_id_93b28564_fk_actionplans_actionplan_id FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_idea_sections
    ADD CONSTRAINT ideas_idea_sections_idea_id_d1082126_fk_ideas_idea_id FOREIGN KEY (idea_id) REFERENCES ideas_idea(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_idea_sections
    ADD CONSTRAINT ideas_idea_sections_section_id_6c6ba1ff_fk_council_section_id FOREIGN KEY (section_id) REFERENCES council_section(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_idea
    ADD CONSTRAINT ideas_idea_user_id_d63ca7a8_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideaattachment
    ADD CONSTRAINT ideas_ideaattachment_draft_id_88843190_fk_ideas_ideadraft_id FOREIGN KEY (draft_id) REFERENCES ideas_ideadraft(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideaattachment
    ADD CONSTRAINT ideas_ideaattachment_file_id_9cfffe63_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideaattachment
    ADD CONSTRAINT ideas_ideaattachment_idea_id_18bbf0d5_fk_ideas_idea_id FOREIGN KEY (idea_id) REFERENCES ideas_idea(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideacall_sections
    ADD CONSTRAINT ideas_ideacall_secti_ideacall_id_3f588e50_fk_ideas_ide FOREIGN KEY (ideacall_id) REFERENCES ideas_ideacall(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideacall_sections
    ADD CONSTRAINT ideas_ideacall_secti_section_id_79bc625f_fk_council_s FOREIGN KEY (section_id) REFERENCES council_section(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideadraft
    ADD CONSTRAINT ideas_ideadraft_firm_id_9717b413_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideadraft
    ADD CONSTRAINT ideas_ideadraft_idea_id_b5906eb2_fk_ideas_idea_id FOREIGN KEY (idea_id) REFERENCES ideas_idea(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideadraft
    ADD CONSTRAINT ideas_ideadraft_user_id_8acddf56_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideaproposal
    ADD CONSTRAINT ideas_ideaproposal_decision_id_a3ae6e31_fk_council_decision_id FOREIGN KEY (decision_id) REFERENCES council_decision(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideaproposal
    ADD CONSTRAINT ideas_ideaproposal_idea_id_09fb44be_fk_ideas_idea_id FOREIGN KEY (idea_id) REFERENCES ideas_idea(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideascore
    ADD CONSTRAINT ideas_ideascore_idea_id_7fe6387a_fk_ideas_idea_id FOREIGN KEY (idea_id) REFERENCES ideas_idea(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY ideas_ideascore
    ADD CONSTRAINT ideas_ideascore_scorer_id_5001b93c_fk_accounts_user_id FOREIGN KEY (scorer_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_answerpartner
    ADD CONSTRAINT market_answerpartner_answer_id_f2447762_fk_market_needanswer_id FOREIGN KEY (answer_id) REFERENCES market_needanswer(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_answerpartner
    ADD CONSTRAINT market_answerpartner_firm_id_bbbcc5ae_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_answerpartner
    ADD CONSTRAINT market_answerpartner_network_id_0b4cc829_fk_members_network_id FOREIGN KEY (network_id) REFERENCES members_network(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_caseevidence
    ADD CONSTRAINT market_caseevidence_added_by_id_1af84525_fk_accounts_user_id FOREIGN KEY (added_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_caseevidence
    ADD CONSTRAINT market_caseevidence_case_id_786bc5bc_fk_market_pr FOREIGN KEY (case_id) REFERENCES market_procurementcase(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_caseevidence
    ADD CONSTRAINT market_caseevidence_file_id_207be678_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_casefigures
    ADD CONSTRAINT market_casefigures_made_by_id_2ae16328_fk_accounts_user_id FOREIGN KEY (made_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_finding
    ADD CONSTRAINT market_finding_agenda_item_id_13d7f7e2_fk_council_agendaitem_id FOREIGN KEY (agenda_item_id) REFERENCES council_agendaitem(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_finding
    ADD CONSTRAINT market_finding_closing_entry_id_1707345b_fk_actionpla FOREIGN KEY (closing_entry_id) REFERENCES actionplans_progressentry(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_finding
    ADD CONSTRAINT market_finding_closing_reading_id_9445b182_fk_actionpla FOREIGN KEY (closing_reading_id) REFERENCES actionplans_indicatorreading(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_finding
    ADD CONSTRAINT market_finding_owner_institution_id_c2207653_fk_council_i FOREIGN KEY (owner_institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_finding
    ADD CONSTRAINT market_finding_owner_seat_id_adaabc48_fk_council_seat_id FOREIGN KEY (owner_seat_id) REFERENCES council_seat(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_finding
    ADD CONSTRAINT market_finding_section_id_c0570b6c_fk_council_section_id FOREIGN KEY (section_id) REFERENCES council_section(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_findingplan
    ADD CONSTRAINT market_findingplan_finding_id_9cb1c138_fk_market_finding_id FOREIGN KEY (finding_id) REFERENCES market_finding(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_findingplan
    ADD CONSTRAINT market_findingplan_plan_id_2ae66d8b_fk_actionpla FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_historicalfinding
    ADD CONSTRAINT market_historicalfin_history_user_id_a69a741f_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_need_capabilities
    ADD CONSTRAINT market_need_capabili_capability_id_32518c05_fk_members_c FOREIGN KEY (capability_id) REFERENCES members_capability(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_need_capabilities
    ADD CONSTRAINT market_need_capabilities_need_id_d9da4a48_fk_market_need_id FOREIGN KEY (need_id) REFERENCES market_need(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_need
    ADD CONSTRAINT market_need_case_id_c46225db_fk_market_procurementcase_id FOREIGN KEY (case_id) REFERENCES market_procurementcase(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_need
    ADD CONSTRAINT market_need_file_id_62b7a620_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_need
    ADD CONSTRAINT market_need_institution_id_9960897c_fk_council_institution_id FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_need
    ADD CONSTRAINT market_need_posted_by_id_f004e399_fk_accounts_user_id FOREIGN KEY (posted_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_need_sections
    ADD CONSTRAINT market_need_sections_need_id_ed5b524f_fk_market_need_id FOREIGN KEY (need_id) REFERENCES market_need(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_need_sections
    ADD CONSTRAINT market_need_sections_section_id_e72062e5_fk_council_section_id FOREIGN KEY (section_id) REFERENCES council_section(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needaddendum
    ADD CONSTRAINT market_needaddendum_need_id_046c9673_fk_market_need_id FOREIGN KEY (need_id) REFERENCES market_need(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needaddendum
    ADD CONSTRAINT market_needaddendum_written_by_id_f67296dd_fk_accounts_user_id FOREIGN KEY (written_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needanswer
    ADD CONSTRAINT market_needanswer_file_id_266efac9_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needanswer
    ADD CONSTRAINT market_needanswer_filed_by_id_32928551_fk_accounts_user_id FOREIGN KEY (filed_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needanswer
    ADD CONSTRAINT market_needanswer_firm_id_75a04e3e_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needanswer
    ADD CONSTRAINT market_needanswer_need_id_2a10379d_fk_market_need_id FOREIGN KEY (need_id) REFERENCES market_need(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needletters
    ADD CONSTRAINT market_needletters_changed_by_id_2d5188d8_fk_accounts_user_id FOREIGN KEY (changed_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needletters
    ADD CONSTRAINT market_needletters_firm_id_77a71f11_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needquestion
    ADD CONSTRAINT market_needquestion_answered_by_id_562052a8_fk_accounts_user_id FOREIGN KEY (answered_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needquestion
    ADD CONSTRAINT market_needquestion_asked_by_id_124152ea_fk_accounts_user_id FOREIGN KEY (asked_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needquestion
    ADD CONSTRAINT market_needquestion_firm_id_30927d70_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_needquestion
    ADD CONSTRAINT market_needquestion_need_id_5d31aa62_fk_market_need_id FOREIGN KEY (need_id) REFERENCES market_need(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_procurementcase
    ADD CONSTRAINT market_procurementca_branch_id_68e6ed4e_fk_members_c FOREIGN KEY (branch_id) REFERENCES members_capability(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_procurementcase
    ADD CONSTRAINT market_procurementca_buyer_id_49d40131_fk_council_i FOREIGN KEY (buyer_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_procurementcase_reasons
    ADD CONSTRAINT market_procurementca_casereason_id_5ed16b39_fk_market_ca FOREIGN KEY (casereason_id) REFERENCES market_casereason(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_procurementcase
    ADD CONSTRAINT market_procurementca_category_id_0a0f8919_fk_members_c FOREIGN KEY (category_id) REFERENCES members_capability(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_procurementcase
    ADD CONSTRAINT market_procurementca_checked_by_id_8271f8e1_fk_accounts_ FOREIGN KEY (checked_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_procurementcase
    ADD CONSTRAINT market_procurementca_decided_by_id_6bee6877_fk_accounts_ FOREIGN KEY (decided_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_procurementcase
    ADD CONSTRAINT market_procurementca_institution_id_2b77d7e5_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_procurementcase_reasons
    ADD CONSTRAINT market_procurementca_procurementcase_id_15b00e75_fk_market_pr FOREIGN KEY (procurementcase_id) REFERENCES market_procurementcase(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_procurementcase
    ADD CONSTRAINT market_procurementca_released_by_id_4310f568_fk_accounts_ FOREIGN KEY (released_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_procurementcase
    ADD CONSTRAINT market_procurementcase_filed_by_id_0fc64978_fk_accounts_user_id FOREIGN KEY (filed_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY market_procurementcase
    ADD CONSTRAINT market_procurementcase_firm_id_eda8536e_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_approvaljob
    ADD CONSTRAINT members_approvaljob_by_id_813cad45_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_approvaljob
    ADD CONSTRAINT members_approvaljob_source_id_3c3adb96_fk_members_importjob_id FOREIGN KEY (source_id) REFERENCES members_importjob(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_capability
    ADD CONSTRAINT members_capability_parent_id_39de61af_fk_members_capability_id FOREIGN KEY (parent_id) REFERENCES members_capability(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_capability
    ADD CONSTRAINT members_capability_section_id_25e70866_fk_council_section_id FOREIGN KEY (section_id) REFERENCES council_section(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_directoryentry_capabilities
    ADD CONSTRAINT members_directoryent_capability_id_6533f335_fk_members_c FOREIGN KEY (capability_id) REFERENCES members_capability(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_directoryentry_capabilities
    ADD CONSTRAINT members_directoryent_directoryentry_id_011431b2_fk_members_d FOREIGN KEY (directoryentry_id) REFERENCES members_directoryentry(firm_id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_directoryentry_sections
    ADD CONSTRAINT members_directoryent_directoryentry_id_b3683998_fk_members_d FOREIGN KEY (directoryentry_id) REFERENCES members_directoryentry(firm_id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_directoryentry_sections
    ADD CONSTRAINT members_directoryent_section_id_91269455_fk_council_s FOREIGN KEY (section_id) REFERENCES council_section(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_directoryentry
    ADD CONSTRAINT members_directoryentry_firm_id_88317258_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_directoryentry
    ADD CONSTRAINT members_directoryentry_logo_id_aac8b456_fk_filing_storedfile_id FOREIGN KEY (logo_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_enquiry
    ADD CONSTRAINT members_enquiry_firm_id_c105a79b_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_enquiryreply
    ADD CONSTRAINT members_enquiryreply_by_id_7e7d47a5_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_enquiryreply
    ADD CONSTRAINT members_enquiryreply_enquiry_id_b76cf072_fk_members_enquiry_id FOREIGN KEY (enquiry_id) REFERENCES members_enquiry(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_exportjob
    ADD CONSTRAINT members_exportjob_by_id_c862e2b0_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_exportjob
    ADD CONSTRAINT members_exportjob_file_id_b87cfda6_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firm_capabilities
    ADD CONSTRAINT members_firm_capabil_capability_id_229e119c_fk_members_c FOREIGN KEY (capability_id) REFERENCES members_capability(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firm_capabilities
    ADD CONSTRAINT members_firm_capabilities_firm_id_721b836b_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firm
    ADD CONSTRAINT members_firm_logo_id_1447c381_fk_filing_storedfile_id FOREIGN KEY (logo_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firm
    ADD CONSTRAINT members_firm_merged_into_id_38e787ac_fk_members_firm_id FOREIGN KEY (merged_into_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firm_sections
    ADD CONSTRAINT members_firm_sections_firm_id_12fcfe96_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firm_sections
    ADD CONSTRAINT members_firm_sections_section_id_a113db80_fk_council_section_id FOREIGN KEY (section_id) REFERENCES council_section(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmchange
    ADD CONSTRAINT members_firmchange_asked_by_id_2a2ef59c_fk_accounts_user_id FOREIGN KEY (asked_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmchange
    ADD CONSTRAINT members_firmchange_decided_by_id_3b3d4256_fk_accounts_user_id FOREIGN KEY (decided_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmchange
    ADD CONSTRAINT members_firmchange_firm_id_8a45f85b_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmdocument
    ADD CONSTRAINT members_firmdocument_added_by_id_0c09e672_fk_accounts_user_id FOREIGN KEY (added_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmdocument
    ADD CONSTRAINT members_firmdocument_draft_id_f488fdf2_fk_members_r FOREIGN KEY (draft_id) REFERENCES members_registrationdraft(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmdocument
    ADD CONSTRAINT members_firmdocument_file_id_8c1d2afb_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmdocument
    ADD CONSTRAINT members_firmdocument_firm_id_18621f4a_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmreturn
    ADD CONSTRAINT members_firmreturn_filed_by_id_9587752b_fk_accounts_user_id FOREIGN KEY (filed_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmreturn
    ADD CONSTRAINT members_firmreturn_firm_id_6e6bbbdf_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmreturn
    ADD CONSTRAINT members_firmreturn_year_id_d8ee9d6f_fk_council_programyear_id FOREIGN KEY (year_id) REFERENCES council_programyear(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmreview
    ADD CONSTRAINT members_firmreview_by_id_d17a3172_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_firmreview
    ADD CONSTRAINT members_firmreview_firm_id_57fa63b6_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_historicalfirmreturn
    ADD CONSTRAINT members_historicalfi_history_user_id_7968c244_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_historicalfirm
    ADD CONSTRAINT members_historicalfi_history_user_id_979780c4_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_importjob
    ADD CONSTRAINT members_importjob_by_id_7fba95b4_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_importjob
    ADD CONSTRAINT members_importjob_file_id_434df4c8_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_jointaction_firms
    ADD CONSTRAINT members_jointaction__jointaction_id_60f062af_fk_members_j FOREIGN KEY (jointaction_id) REFERENCES members_jointaction(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_jointaction_firms
    ADD CONSTRAINT members_jointaction_firms_firm_id_7bcc7585_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_jointaction
    ADD CONSTRAINT members_jointaction_network_id_7a247c73_fk_members_network_id FOREIGN KEY (network_id) REFERENCES members_network(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_membershipgap
    ADD CONSTRAINT members_membershipgap_firm_id_d6832ef0_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_network
    ADD CONSTRAINT members_network_part_of_id_3933389e_fk_members_network_id FOREIGN KEY (part_of_id) REFERENCES members_network(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_networkmember
    ADD CONSTRAINT members_networkmember_firm_id_3db97eae_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_networkmember
    ADD CONSTRAINT members_networkmember_network_id_326663dc_fk_members_network_id FOREIGN KEY (network_id) REFERENCES members_network(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_publishedreturn
    ADD CONSTRAINT members_publishedret_round_id_0ce7ba5c_fk_members_r FOREIGN KEY (round_id) REFERENCES members_returnround(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_publishedreturn
    ADD CONSTRAINT members_publishedreturn_firm_id_67d94e89_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_registrationdraft
    ADD CONSTRAINT members_registrationdraft_firm_id_9f26934e_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_representativeinvitation
    ADD CONSTRAINT members_representati_firm_id_84b6ffd3_fk_members_f FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_representativeinvitation
    ADD CONSTRAINT members_representati_invited_by_id_bb55cb95_fk_accounts_ FOREIGN KEY (invited_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_representative
    ADD CONSTRAINT members_representati_removed_by_id_8575dd48_fk_accounts_ FOREIGN KEY (removed_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_representative
    ADD CONSTRAINT members_representative_firm_id_2f3c2f7a_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_representative
    ADD CONSTRAINT members_representative_user_id_513f1212_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_returnround
    ADD CONSTRAINT members_returnround_opened_by_id_f7c6651a_fk_accounts_user_id FOREIGN KEY (opened_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_returnround
    ADD CONSTRAINT members_returnround_year_id_ff1f5191_fk_council_programyear_id FOREIGN KEY (year_id) REFERENCES council_programyear(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_verdictballot
    ADD CONSTRAINT members_verdictballo_round_id_3020fe38_fk_members_r FOREIGN KEY (round_id) REFERENCES members_returnround(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY members_verdictballot
    ADD CONSTRAINT members_verdictballot_firm_id_ead7f78e_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY mfa_authenticator
    ADD CONSTRAINT mfa_authenticator_user_id_0c3a50c0_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_follow
    ADD CONSTRAINT notices_follow_follower_id_6d0548ec_fk_notices_follower_id FOREIGN KEY (follower_id) REFERENCES notices_follower(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_notice
    ADD CONSTRAINT notices_notice_by_id_a4882b57_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_notice
    ADD CONSTRAINT notices_notice_capability_id_34febf05_fk_members_capability_id FOREIGN KEY (capability_id) REFERENCES members_capability(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_notice
    ADD CONSTRAINT notices_notice_from_firm_id_c25b6999_fk_members_firm_id FOREIGN KEY (from_firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_notice
    ADD CONSTRAINT notices_notice_from_network_id_96b6ea43_fk_members_network_id FOREIGN KEY (from_network_id) REFERENCES members_network(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_notice
    ADD CONSTRAINT notices_notice_institution_id_ff549f27_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_notice
    ADD CONSTRAINT notices_notice_plan_id_f287ed88_fk_actionplans_actionplan_id FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_notice
    ADD CONSTRAINT notices_notice_section_id_176d1b88_fk_council_section_id FOREIGN KEY (section_id) REFERENCES council_section(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_notice
    ADD CONSTRAINT notices_notice_to_network_id_c59fdbcc_fk_members_network_id FOREIGN KEY (to_network_id) REFERENCES members_network(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_noticereply
    ADD CONSTRAINT notices_noticereply_by_id_7d556430_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_noticereply
    ADD CONSTRAINT notices_noticereply_firm_id_867e355f_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_noticereply
    ADD CONSTRAINT notices_noticereply_notice_id_fa5e8526_fk_notices_notice_id FOREIGN KEY (notice_id) REFERENCES notices_notice(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY notices_noticestop
    ADD CONSTRAINT notices_noticestop_firm_id_9c0dceb3_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY post_message
    ADD CONSTRAINT post_message_author_id_e67c6797_fk_accounts_user_id FOREIGN KEY (author_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY post_message
    ADD CONSTRAINT post_message_owner_id_9b7a77a9_fk_accounts_user_id FOREIGN KEY (owner_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY reach_jointactionplan
    ADD CONSTRAINT reach_jointactionpla_action_id_feccf2ee_fk_members_j FOREIGN KEY (action_id) REFERENCES members_jointaction(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY reach_jointactionplan
    ADD CONSTRAINT reach_jointactionpla_plan_id_300dcbf4_fk_actionpla FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY reach_visit
    ADD CONSTRAINT reach_visit_firm_id_a960448b_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY reach_visit
    ADD CONSTRAINT reach_visit_plan_id_f7c7f88b_fk_actionplans_actionplan_id FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY reach_visit
    ADD CONSTRAINT reach_visit_visited_by_id_0b3ab2b6_fk_accounts_user_id FOREIGN KEY (visited_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY reports_newsitem
    ADD CONSTRAINT reports_newsitem_meeting_id_08f713c9_fk_council_meeting_id FOREIGN KEY (meeting_id) REFERENCES council_meeting(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY reports_newsitem
    ADD CONSTRAINT reports_newsitem_photo_id_ef65f60d_fk_filing_storedfile_id FOREIGN KEY (photo_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY reports_newsitem
    ADD CONSTRAINT reports_newsitem_plan_id_40091de1_fk_actionplans_actionplan_id FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY reports_priceindex
    ADD CONSTRAINT reports_priceindex_year_id_d64faa50_fk_council_programyear_id FOREIGN KEY (year_id) REFERENCES council_programyear(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_application
    ADD CONSTRAINT trainings_applicatio_addition_to_id_a730c55c_fk_trainings FOREIGN KEY (addition_to_id) REFERENCES trainings_application(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_applicationreply
    ADD CONSTRAINT trainings_applicatio_application_id_feeea0b1_fk_trainings FOREIGN KEY (application_id) REFERENCES trainings_application(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_application
    ADD CONSTRAINT trainings_applicatio_vacancy_id_a9c5bdb3_fk_trainings FOREIGN KEY (vacancy_id) REFERENCES trainings_vacancy(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_application
    ADD CONSTRAINT trainings_application_file_id_61f406ec_fk_filing_storedfile_id FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_applicationreply
    ADD CONSTRAINT trainings_applicationreply_by_id_9229b667_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_certificatejob
    ADD CONSTRAINT trainings_certificat_course_id_3c6fb222_fk_trainings FOREIGN KEY (course_id) REFERENCES trainings_course(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_certificate
    ADD CONSTRAINT trainings_certificat_enrolment_id_e34ada86_fk_trainings FOREIGN KEY (enrolment_id) REFERENCES trainings_enrolment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_certificatejob
    ADD CONSTRAINT trainings_certificat_file_id_cb96bc42_fk_filing_st FOREIGN KEY (file_id) REFERENCES filing_storedfile(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_certificate
    ADD CONSTRAINT trainings_certificat_revoked_by_id_4cb63d5c_fk_accounts_ FOREIGN KEY (revoked_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_certificate
    ADD CONSTRAINT trainings_certificate_issued_by_id_63585e1d_fk_accounts_user_id FOREIGN KEY (issued_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_certificatejob
    ADD CONSTRAINT trainings_certificatejob_by_id_9678f5ff_fk_accounts_user_id FOREIGN KEY (by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_course_capabilities
    ADD CONSTRAINT trainings_course_cap_capability_id_60ebbe88_fk_members_c FOREIGN KEY (capability_id) REFERENCES members_capability(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_course_capabilities
    ADD CONSTRAINT trainings_course_cap_course_id_3d245943_fk_trainings FOREIGN KEY (course_id) REFERENCES trainings_course(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_course
    ADD CONSTRAINT trainings_course_plan_id_e79f61e2_fk_actionplans_actionplan_id FOREIGN KEY (plan_id) REFERENCES actionplans_actionplan(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_course
    ADD CONSTRAINT trainings_course_provider_id_03b67810_fk_council_institution_id FOREIGN KEY (provider_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_course_sections
    ADD CONSTRAINT trainings_course_sec_course_id_3e2283b0_fk_trainings FOREIGN KEY (course_id) REFERENCES trainings_course(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_course_sections
    ADD CONSTRAINT trainings_course_sec_section_id_0a7a1f8d_fk_council_s FOREIGN KEY (section_id) REFERENCES council_section(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_coursefeedback
    ADD CONSTRAINT trainings_coursefeed_enrolment_id_322831bb_fk_trainings FOREIGN KEY (enrolment_id) REFERENCES trainings_enrolment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_coursesession
    ADD CONSTRAINT trainings_coursesess_course_id_e83539e6_fk_trainings FOREIGN KEY (course_id) REFERENCES trainings_course(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_courseterms
    ADD CONSTRAINT trainings_courseterms_course_id_eee0fb73_fk_trainings_course_id FOREIGN KEY (course_id) REFERENCES trainings_course(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_enrolment
    ADD CONSTRAINT trainings_enrolment_course_id_ae998228_fk_trainings_course_id FOREIGN KEY (course_id) REFERENCES trainings_course(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_enrolment
    ADD CONSTRAINT trainings_enrolment_enrolled_by_id_39775438_fk_accounts_user_id FOREIGN KEY (enrolled_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_enrolment
    ADD CONSTRAINT trainings_enrolment_firm_id_a6b3459b_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_enrolment
    ADD CONSTRAINT trainings_enrolment_learner_id_5337ab95_fk_trainings_learner_id FOREIGN KEY (learner_id) REFERENCES trainings_learner(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_enrolment
    ADD CONSTRAINT trainings_enrolment_replaced_by_id_cb4360fd_fk_trainings FOREIGN KEY (replaced_by_id) REFERENCES trainings_enrolment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_enrolment
    ADD CONSTRAINT trainings_enrolment_told_id_274c9e34_fk_trainings FOREIGN KEY (told_id) REFERENCES trainings_courseterms(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_enrolmentrequest
    ADD CONSTRAINT trainings_enrolmentr_course_id_250fc9cd_fk_trainings FOREIGN KEY (course_id) REFERENCES trainings_course(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_enrolmentrequest
    ADD CONSTRAINT trainings_enrolmentr_enrolment_id_335e565a_fk_trainings FOREIGN KEY (enrolment_id) REFERENCES trainings_enrolment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_enrolmentrequest
    ADD CONSTRAINT trainings_enrolmentr_invited_by_id_23c2e4fd_fk_accounts_ FOREIGN KEY (invited_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_enrolmentrequest
    ADD CONSTRAINT trainings_enrolmentr_told_id_1d56d22d_fk_trainings FOREIGN KEY (told_id) REFERENCES trainings_courseterms(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_enrolmentrequest
    ADD CONSTRAINT trainings_enrolmentrequest_firm_id_b23c4adb_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_historicalcourse
    ADD CONSTRAINT trainings_historical_history_user_id_922b0f09_fk_accounts_ FOREIGN KEY (history_user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_learner
    ADD CONSTRAINT trainings_learner_added_by_firm_id_f60ccdb8_fk_members_firm_id FOREIGN KEY (added_by_firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_learner
    ADD CONSTRAINT trainings_learner_user_id_836e2923_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_publishedhires
    ADD CONSTRAINT trainings_publishedh_vacancy_id_41405403_fk_trainings FOREIGN KEY (vacancy_id) REFERENCES trainings_vacancy(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_sessionattendance
    ADD CONSTRAINT trainings_sessionatt_enrolment_id_0a412e34_fk_trainings FOREIGN KEY (enrolment_id) REFERENCES trainings_enrolment(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_sessionattendance
    ADD CONSTRAINT trainings_sessionatt_recorded_by_id_b7f5e304_fk_accounts_ FOREIGN KEY (recorded_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_sessionattendance
    ADD CONSTRAINT trainings_sessionatt_session_id_d28372c0_fk_trainings FOREIGN KEY (session_id) REFERENCES trainings_coursesession(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_vacancy
    ADD CONSTRAINT trainings_vacancy_capability_id_4ac6cc03_fk_members_c FOREIGN KEY (capability_id) REFERENCES members_capability(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_vacancy
    ADD CONSTRAINT trainings_vacancy_firm_id_dcaf98cb_fk_members_firm_id FOREIGN KEY (firm_id) REFERENCES members_firm(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_vacancy
    ADD CONSTRAINT trainings_vacancy_institution_id_f14b5a3e_fk_council_i FOREIGN KEY (institution_id) REFERENCES council_institution(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY trainings_vacancy
    ADD CONSTRAINT trainings_vacancy_posted_by_id_ff9cfa21_fk_accounts_user_id FOREIGN KEY (posted_by_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
ALTER TABLE ONLY usersessions_usersession
    ADD CONSTRAINT usersessions_usersession_user_id_af5e0a6d_fk_accounts_user_id FOREIGN KEY (user_id) REFERENCES accounts_user(id) DEFERRABLE INITIALLY DEFERRED;
