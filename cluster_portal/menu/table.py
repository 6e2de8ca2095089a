"""The admin menu. Every registered list must appear here once; a test checks it."""

from cluster_portal.menu.items import Entry, Group, rows, view
from core.governance import gettext_lazy as _
from persian.wording import pgettext_lazy

PLANS = Group(
    _("Action plans"),
    "plans",
    Entry(
        rows(
            _("Action plans"), "actionplans.actionplan", _("A plan sets out a year’s activities, targets and budget.")
        ),
        rows(_("Activities"), "actionplans.activity", _("Activities are added on their plan’s page.")),
        rows(_("Indicators"), "actionplans.indicator", _("Indicators are added on their plan’s page.")),
        rows(_("Approved versions"), "actionplans.baseline", _("The approved version of each plan is stored here.")),
        title=_("All plans"),
    ),
    Entry(
        view(
            _("Year planning"),
            "admin:actionplans_planning",
            "actionplans.add_actionplan",
            also=("admin:actionplans_sheet", "admin:actionplans_begin", "admin:actionplans_year"),
        ),
        rows(_("Programme years"), "council.programyear", _("Plans, meetings and reports belong to a year.")),
    ),
    Entry(
        view(_("Record progress"), "admin:actionplans_progress_desk", "actionplans.record_progress"),
        rows(_("Progress reports"), "actionplans.progressentry", _("Progress is recorded monthly for approved plans.")),
        rows(_("Indicator readings"), "actionplans.indicatorreading", _("Readings are recorded with the progress.")),
        rows(_("Evidence"), "actionplans.evidence", _("Files and links attached to progress reports appear here.")),
        view(_("Automatic indicators"), "admin:actionplans_live", "actionplans.add_indicatorreading"),
    ),
    Entry(
        view(
            pgettext_lazy("actionplans", "Verification"), "admin:actionplans_verify_desk", "actionplans.verify_progress"
        ),
        rows(
            _("Past reviews"),
            "actionplans.verification",
            _("The supervisor’s reviews of progress reports appear here."),
        ),
        title=pgettext_lazy("menu", "Verification"),
    ),
    Entry(
        rows(_("Supervision visits"), "actionplans.supervisionvisit", _("The supervisor’s visits appear here.")),
        view(_("Record a visit"), "admin:actionplans_visit_record", "actionplans.record_visit"),
    ),
    Entry(
        rows(
            pgettext_lazy("menu", "Budget"),
            "actionplans.funding",
            _("Each plan’s budget lines appear here."),
        ),
        rows(_("Payments"), "actionplans.payment", _("Payments are recorded on an approved budget line.")),
    ),
    Entry(
        rows(_("Ideas"), "ideas.idea", _("Ideas sent in through the public site appear here.")),
        view(_("Scoring"), "ideas:scoring_list", "ideas.score_idea"),
        rows(_("Calls for ideas"), "ideas.ideacall", _("A call invites the public to send in ideas by a deadline.")),
    ),
)

COUNCIL = Group(
    _("Council"),
    "council",
    Entry(
        rows(
            _("Meetings"),
            "council.meeting",
            _("Each meeting has an agenda, an attendance list, decisions and minutes."),
        ),
        rows(_("Agenda items"), "council.agendaitem", _("Agenda items are added in a meeting.")),
    ),
    Entry(
        rows(_("Decisions"), "council.decision", _("Decisions are made in a meeting or by correspondence.")),
        view(_("Earlier decisions"), "admin:earlier_decision", "council.add_paperminutes"),
    ),
    Entry(rows(_("Action items"), "council.actionitem", _("Tasks that the council assigns appear here."))),
    Entry(
        rows(_("Seats"), "council.seat", _("Each seat records a council member and the institution they represent.")),
        rows(_("Appointments"), "council.seatelection", _("Elections and appointments to seats appear here.")),
    ),
    Entry(
        rows(_("Institutions"), "council.institution", _("Institutions hold seats, lead plans and fund them.")),
        rows(_("Representatives"), "council.institutionagent", _("People who act for an institution appear here.")),
    ),
    Entry(rows(_("Agreements"), "council.agreement", _("Agreements signed with institutions appear here."))),
    Entry(
        view(_("Task board"), "admin:handover_board", "handover.transfer_duty"),
        rows(
            pgettext_lazy("menu", "Tasks"),
            "handover.duty",
            _("List the tasks that the members’ network will take over."),
        ),
        rows(_("Criteria"), "handover.criterion", _("Criteria show whether the network is ready to take over.")),
        view(_("Assess"), "admin:handover_assess_list", "handover.assess_criterion"),
        rows(_("Assessments"), "handover.assessment", _("The supervisor’s assessments of the criteria appear here.")),
        rows(_("Assessment evidence"), "handover.assessmentevidence"),
        rows(_("Role transfers"), "handover.roletransfer"),
        rows(_("Sign-off"), "handover.handoverclosing", _("The council’s decision to end the handover appears here.")),
        view(_("Handover export"), "admin:handover_pack", "handover.read_pack"),
        title=_("Handover"),
    ),
)

MEMBERS = Group(
    _("Members"),
    "members",
    Entry(
        rows(_("Members"), "members.firm", _("The cluster’s companies and individual producers appear here.")),
        title=_("All members"),
    ),
    Entry(
        view(
            _("Applications"),
            "admin:members_review_queue",
            "members.review_firm",
            also=("admin:members_review", "admin:members_change_review"),
        )
    ),
    Entry(
        rows(_("Visits"), "reach.visit", _("Record a visit here or on a member’s page.")),
        view(_("Gatherings"), "admin:reach_gathering_list", "notices.view_notice"),
        rows(_("Joint actions"), "members.jointaction", _("Record what firms did together, such as a shared stand.")),
        view(_("Not reached for a year"), "admin:reach_not_reached", "reach.view_visit"),
        title=_("Visits and gatherings"),
    ),
    Entry(
        rows(_("Dues"), "dues.charge", _("Set a yearly fee, and each member’s balance appears here.")),
        rows(_("Bank receipts"), "dues.receipt", _("The bank receipts that members send appear here.")),
        rows(_("Payments"), "dues.payment", _("Open a member’s dues to record a payment.")),
        view(_("Refunds due"), "admin:dues_refunds", "dues.view_payment"),
        view(_("Course fees"), "admin:dues_course_list", "trainings.view_enrolment"),
        rows(_("Yearly fees"), "dues.feeschedule", _("The network sets a fee for each size of member.")),
    ),
    Entry(
        rows(_("Networks"), "members.network", _("A network is a group of members who work together.")),
        rows(_("Officers"), "handover.networkofficer", _("People who act for a network appear here.")),
    ),
    Entry(rows(_("Annual surveys"), "members.returnround", _("A survey asks members for their sales and employment."))),
)

COURSES = Group(
    _("Courses"),
    "courses",
    Entry(
        rows(_("Courses"), "trainings.course", _("Announce a course, and people can enrol on the public site.")),
        title=_("All courses"),
    ),
    Entry(rows(_("Enrolments"), "trainings.enrolment", _("People who enrol on a course appear here."))),
    Entry(rows(_("Learners"), "trainings.learner", _("People who enrol on a course appear here."))),
    Entry(
        rows(_("Certificates"), "trainings.certificate", _("Certificates are issued from a completed course.")),
        rows(_("Batches"), "trainings.certificatejob", _("Certificates are issued from a completed course.")),
    ),
    Entry(rows(_("Jobs and internships"), "trainings.vacancy", _("Vacancies that members post appear here."))),
)

MARKET = Group(
    _("Market"),
    "market",
    Entry(
        rows(_("Buyer requests"), "market.need", _("Buyers’ requests to the cluster’s members appear here.")),
        rows(_("Bids"), "market.needanswer", _("Members’ bids for buyer requests appear here.")),
        view(_("Buyer applications"), "admin:market_buyer_applications", "council.add_institutionagent"),
    ),
    Entry(
        rows(_("Outside purchases"), "market.procurementcase", _("Purchases made outside the province appear here.")),
        rows(_("Published statistics"), "market.casefigures"),
    ),
    Entry(
        rows(
            pgettext_lazy("menu", "Market gaps"),
            "market.finding",
            _("Record what the local market lacks, and link plans to it."),
        )
    ),
)

REPORTS = Group(
    _("Reports"),
    "reports",
    Entry(view(pgettext_lazy("menu", "Status report"), "admin:status_report")),
    Entry(
        view(pgettext_lazy("menu", "Annual reports"), "admin:editions_years", "editions.view_yearedition"),
        rows(_("All versions"), "editions.yearedition", _("Each draft and final annual report appears here.")),
    ),
    Entry(rows(_("Closing report"), "editions.closingreport", _("It sums up all published annual reports."))),
    Entry(
        rows(
            _("Price index"),
            "reports.priceindex",
            _("Enter one index per year so that amounts can be compared across years."),
        )
    ),
    Entry(
        view(_("Monthly close"), "admin:actionplans_month_locks", "actionplans.lock_month", "actionplans.unlock_month"),
        rows(_("Closed months"), "actionplans.monthlock", _("The figures of a closed month can no longer change.")),
    ),
    Entry(rows(pgettext_lazy("menu", "Exports"), "members.exportjob", _("Member list exports appear here."))),
)

MESSAGES = Group(
    _("Messages"),
    "messages",
    Entry(
        view(_("Notices to members"), "notices:list", "notices.send_notice"), title=pgettext_lazy("menu", "New message")
    ),
    Entry(rows(_("Outbox"), "post.message", _("Every email and SMS that the portal sends appears here."))),
)

SETTINGS = Group(
    _("Settings"),
    "settings",
    Entry(rows(_("Cluster profile"), "council.cluster", _("The cluster’s name and logo appear on every page."))),
    Entry(view(_("Modules"), "admin:modules", "council.change_cluster")),
    Entry(rows(_("Users"), "accounts.user"), rows(_("Roles"), "auth.group"), title=_("Users and roles")),
    Entry(
        rows(_("Rules for meetings"), "council.councilrule", _("Set the quorum and the majority a decision needs.")),
        rows(_("By correspondence"), "council.mailrule", _("With a rule here, the council can vote between meetings.")),
        title=_("Voting rules"),
    ),
    Entry(
        rows(_("Sectors"), "council.section", _("The lines of work in your cluster, such as weaving and dyeing.")),
        rows(_("Capabilities"), "members.capability", _("Members choose from these to describe what they offer.")),
        view(_("Course types"), "admin:course_kinds", "council.change_cluster"),
        view(_("Institution types"), "admin:institution_kinds", "council.change_cluster"),
        view(_("Sales bands"), "admin:sales_bands", "council.change_cluster"),
        rows(_("Review reasons"), "members.reviewreason", _("Standard reasons for returning an application.")),
        rows(_("Purchase reasons"), "market.casereason", _("Standard reasons why buyers go outside the province.")),
        title=_("Categories"),
    ),
    Entry(
        rows(_("News"), "reports.newsitem", _("Tell the public what the cluster is doing.")),
        rows(_("Site pages"), "council.sitepage", _("Write pages for the public site, such as how to reach you.")),
        rows(_("Sources"), "council.source"),
        rows(_("Quotations"), "council.statement"),
    ),
    Entry(
        view(_("System status"), "admin:watch", "post.view_setaside"),
        rows(_("Audit log"), "filing.statechange"),
        rows(_("Corrections"), "filing.valuecorrection"),
        rows(_("Audit checksums"), "filing.seal"),
        rows(_("Files"), "filing.storedfile"),
        rows(_("Import jobs"), "members.importjob"),
        rows(_("Failed jobs"), "post.setaside", _("Background jobs that keep failing appear here.")),
        rows(_("Search keywords"), "search.portalpage"),
        title=_("Advanced"),
    ),
)

GROUPS = [PLANS, COUNCIL, MEMBERS, COURSES, MARKET, REPORTS, MESSAGES, SETTINGS]
