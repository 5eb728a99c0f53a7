// ArgoCD endpoints, their applications, and the secrets that each application uses.
#include "console/forms/form_fields.h"
#include "console/forms/password_field.h"
#include "console/forms/record_form.h"
#include "console/pages/records.h"
#include "console/tables/columns.h"
#include "shared/model/permission.h"

#include <QPlainTextEdit>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::ArgocdApplication;
using api::ArgocdEndpoint;
using api::GitopsAppMapping;
using client::ApiResult;
using client::GitopsApi;
using client::ResponseCallback;

namespace {

/// Returns `Online`, `Error`, `Not checked yet` or `Disabled`.
QString healthText(const ArgocdEndpoint &endpoint)
{
    if (!endpoint.enabled)
        return tr("Disabled");
    if (!endpoint.lastHealthAt)
        return tr("Not checked yet");
    return endpoint.healthError.isEmpty() ? tr("Online") : tr("Error");
}

Tone healthTone(const ArgocdEndpoint &endpoint)
{
    if (!endpoint.enabled || !endpoint.lastHealthAt)
        return Tone::Muted;
    return endpoint.healthError.isEmpty() ? Tone::Good : Tone::Bad;
}

std::vector<Column<ArgocdEndpoint>> endpointColumns()
{
    return {nameColumn(u"name"_s, tr("Name"), 176, &ArgocdEndpoint::name),
            textColumn(u"url"_s, tr("Address"), 304, &ArgocdEndpoint::baseUrl),
            textColumn(u"health"_s, tr("Status"), 152, healthText),
            timeColumn(u"asked"_s, tr("Last checked"), 128, &ArgocdEndpoint::lastHealthAt)};
}

ListRow rowOfEndpoint(const ArgocdEndpoint &endpoint)
{
    return {.kind = RowKind::TwoLines,
            .badge = {.icon = u"integration"_s, .tone = Tone::Muted},
            .title = oneLine(endpoint.name),
            .chips = {{healthText(endpoint), healthTone(endpoint)}},
            .note = oneLine(endpoint.baseUrl)};
}

/// Returns the tone for one of ArgoCD's health states.
Tone toneOfWord(const QString &word)
{
    if (word == "Healthy"_L1)
        return Tone::Good;
    return word == "Degraded"_L1 || word == "Missing"_L1 ? Tone::Bad : Tone::Muted;
}

/// Returns the name in bold, followed by the non-empty `parts` in grey.
Sentence titleOfApplication(const QString &name, QStringList parts)
{
    parts.removeAll(QString());
    return Sentence()
        .add(oneLine(name), Emphasis::Bold)
        .add(parts.isEmpty() ? QString() : u"  "_s + oneLine(parts.join(u" · "_s)),
             Emphasis::Muted);
}

Confirmation endpointEnabling(const ArgocdEndpoint &endpoint)
{
    return {.title = tr("Enable Argo CD server “%1”?").arg(oneLine(endpoint.name)),
            .what = tr("Rollout checks will resume for recent changes."),
            .action = tr("E&nable server"),
            .isDanger = false};
}

Confirmation endpointDisabling(const ArgocdEndpoint &endpoint)
{
    return {.title = tr("Disable Argo CD server “%1”?").arg(oneLine(endpoint.name)),
            .what = tr("Until you enable it again, requests will not show whether its applications "
                       "are using the new values."),
            .action = tr("&Disable server"),
            .isDanger = false};
}

Confirmation endpointRemoval(const ArgocdEndpoint &endpoint)
{
    return {.title = tr("Remove Argo CD server “%1”?").arg(oneLine(endpoint.name)),
            .what = tr("Its token and mappings will be deleted. Checks in progress will end "
                       "without a result."),
            .action = tr("&Remove server"),
            .name = endpoint.name};
}

Confirmation mappingRemoval(const GitopsAppMapping &mapping)
{
    return {.title = tr("Remove the mapping for “%1”?").arg(oneLine(mapping.applicationName)),
            .what = tr("The application will no longer be checked when these secrets change."),
            .action = tr("&Remove mapping")};
}

/// Removes trailing line breaks and spaces, which a pasted token often has.
std::string_view trimEnd(std::string_view token)
{
    while (!token.empty() && (token.back() == '\n' || token.back() == '\r' || token.back() == ' '))
        token.remove_suffix(1);
    return token;
}

class NewEndpointDialog final : public FormFields<ArgocdEndpoint, FormDialog>, public SecretHolder
{
public:
    NewEndpointDialog(Session &session, QWidget *parent)
        : FormFields(tr("Add Argo CD server"), tr("&Add server"), Enter::Sends, parent),
          m_session(session), m_token(new PasswordField(this))
    {
        setObjectName(u"newEndpointDialog"_s);
        line(u"name"_s, tr("&Name"), &ArgocdEndpoint::name,
             {.tip = tr("Shown in lists and mappings"),
              .placeholder = tr("For example, production"),
              .whenEmpty = tr("Enter a name.")});
        line(u"base_url"_s, tr("A&ddress"), &ArgocdEndpoint::baseUrl,
             {.tip = tr("The address of the Argo CD web UI"),
              .placeholder = u"https://argocd.example.org"_s,
              .whenEmpty = tr("Enter the address.")});
        m_token->setObjectName(u"token"_s);
        addField(u"/token_b64"_s, tr("&Token"), m_token,
                 tr("Use a token that can only read applications. It will never be shown again."));
        fold(tr("Show settings for a certificate from your own CA"), tr("Certificate"));
        addCertificate();
        line(u"tls_server_name"_s, tr("Certi&ficate name"), &ArgocdEndpoint::tlsServerName,
             {.hint = tr("Optional. The hostname in the server's certificate, if it differs from "
                         "the address."),
              .placeholder = tr("The host in the address")});
        addEffect(Tone::Info,
                  tr("Nothing will be checked until you map an application from this server."));
    }

    void forget() override
    {
        m_taken = {};
        m_token->setPlaceholderText({});
    }

protected:
    void send() override
    {
        if (!isValid())
            return;
        if (const core::SecretBytes typed = m_token->take(); !typed.isEmpty())
            m_taken = core::SecretBytes::copyOf(trimEnd(typed.view()));
        if (m_taken.isEmpty())
            return showFault(u"/token_b64"_s, tr("Enter a token."));
        m_token->setPlaceholderText(tr("Same as before"));
        QObject *context = call().start();
        m_session.apis().gitops.createEndpoint(typed(), m_taken, key().text(), context,
                                               closing<ArgocdEndpoint>());
    }

private:
    void addCertificate()
    {
        auto *pem = new QPlainTextEdit(this);
        pem->setTabChangesFocus(true);
        pem->setFont(fontOf(TextRole::Mono));
        pem->setPlaceholderText(u"-----BEGIN CERTIFICATE-----"_s);
        pem->setFixedHeight(pem->fontMetrics().height() * 4 + spacing::two);
        add(u"tls_ca_pem"_s, tr("CA &certificate"), pem, &QPlainTextEdit::textChanged,
            {.hint = tr("Optional, in PEM format. Leave empty if the server's certificate was "
                        "issued by a public CA.")},
            {.read = [=](ArgocdEndpoint &endpoint) {
                endpoint.tlsCaPem = pem->toPlainText().trimmed();
            }});
    }

    Session &m_session;
    PasswordField *m_token;
    /// The token that was sent, kept in case of a retry.
    core::SecretBytes m_taken;
};

/// A mapping or an application, as a row of an exported file.
struct GitopsRow
{
    QUuid id = QUuid::createUuid();
    QStringList cells = {};

    bool operator==(const GitopsRow &) const = default;
};

struct GitopsTable
{
    QString many = {};
    /// The ID and the title of each column.
    std::vector<std::pair<QString, QString>> columns = {};
    std::vector<GitopsRow> rows = {};
};

Callback exportOfTable(const GitopsTable &table, ObjectPage &page)
{
    std::vector<Column<GitopsRow>> columns;
    for (const auto &[id, title] : table.columns) {
        const qsizetype at = std::ssize(columns);
        columns.push_back({.id = id, .title = title, .text = [at](const GitopsRow &row) {
                               return row.cells.at(at);
                           }});
    }
    return page.exporting(table.many, columns, table.rows);
}

/// This page is hidden if GitOps is disabled on the server.
class IntegrationsPage final : public RecordPage<ArgocdEndpoint>
{
public:
    IntegrationsPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage(info, context, parent),
          m_mayEdit(session().may(model::permissions::integrationEdit))
    {
        Record<ArgocdEndpoint> record = endpoints(session());
        record.list = [this](const client::PageRequest &page, QObject *caller,
                             const ResponseCallback<client::Page<ArgocdEndpoint>> &done) {
            session().apis().gitops.endpoints(
                page, caller, [this, done](ApiResult<client::Page<ArgocdEndpoint>> response) {
                    if (response)
                        learn(Support::Yes);
                    else if (response.error().status == 404)
                        learn(Support::No);
                    done(std::move(response));
                });
        };
        record.sections = [this](const ArgocdEndpoint &endpoint, ObjectPage &) {
            return contentOf(endpoint);
        };
        if (m_mayEdit)
            record.actions.push_back(
                {.name = u"newMapping"_s,
                 .text = tr("Map appl&ication…"),
                 .what = tr("Specify which secrets an application uses, so it is checked when they "
                            "change"),
                 .dialog =
                     [this](const ArgocdEndpoint &endpoint, QWidget *window) {
                         return newMapping(session(), names(), {.endpointId = endpoint.id}, window);
                     },
                 .notice = always(tr("Application mapped.")),
                 .placement = ActionPlacement::Main});
        start(std::move(record));
    }

    [[nodiscard]] bool isOffered() const override { return m_support == Support::Yes; }

    /// True until the server's reply shows whether GitOps is enabled.
    [[nodiscard]] bool refreshesInBackground() const override
    {
        return m_support == Support::Unknown;
    }

protected:
    void fetchRelated() override
    {
        if (isOffered())
            RecordPage::fetchRelated();
    }

private:
    enum class Support { Unknown, Yes, No };

    void learn(Support support)
    {
        if (m_support == support)
            return;
        m_support = support;
        Q_EMIT offerChanged();
    }

    using Mappings = client::Page<GitopsAppMapping>;

    DetailContent contentOf(const ArgocdEndpoint &endpoint)
    {
        const auto all = load<Mappings>(
            u"mappings"_s, [this](QObject *context, const ResponseCallback<Mappings> &done) {
                fetchWhole<GitopsAppMapping>(
                    callOf(session(), &BrokerApis::gitops, &GitopsApi::mappings), context, done);
            });
        std::vector<GitopsAppMapping> own = all ? all->items : std::vector<GitopsAppMapping>();
        std::erase_if(own,
                      [&](const GitopsAppMapping &each) { return each.endpointId != endpoint.id; });
        Section mappings{.name = u"mappings"_s, .title = tr("Mappings"), .text = all.text};
        GitopsTable table{.many = tr("mappings"),
                          .columns = {{u"application"_s, tr("Application")},
                                      {u"namespace"_s, tr("Namespace")},
                                      {u"project"_s, tr("Argo CD project")},
                                      {u"secrets"_s, tr("Secrets used")}}};
        for (const GitopsAppMapping &mapping : own) {
            mappings.lines.push_back(lineOf(mapping));
            table.rows.push_back({.id = mapping.id,
                                  .cells = {mapping.applicationName, mapping.applicationNamespace,
                                            mapping.projectName, secretsOf(mapping)}});
        }
        mappings.exportAll = exportOfTable(table, *this);
        if (all && own.empty())
            mappings.text = tr("None yet. Map an application to the secrets it uses, and it will "
                               "be checked whenever they change.");
        const auto &checked = endpoint.lastHealthAt;
        return {.caption = tr("Argo CD server"),
                .title = oneLine(endpoint.name),
                .chips = {{healthText(endpoint), healthTone(endpoint)}},
                .line = Sentence(oneLine(endpoint.baseUrl))
                            .addItem(checked ? tr("Checked %1").arg(relativeText(*checked))
                                             : QString()),
                .notes = {{.tone = Tone::Bad, .text = endpoint.healthError}},
                .sections = {mappings, m_mayEdit ? applicationsOf(endpoint, own) : Section()},
                .details = {{tr("Last checked"), checked ? exactText(*checked) : QString()},
                            {tr("Certificate name"), endpoint.tlsServerName},
                            {tr("Added"), exactText(endpoint.createdAt)}}};
    }

    QString secretsOf(const GitopsAppMapping &mapping)
    {
        return oneLine(boundsText(api::rulesOf(mapping), std::cref(names())));
    }

    CardLine lineOf(const GitopsAppMapping &mapping)
    {
        CardLine line{.title =
                          titleOfApplication(mapping.applicationName,
                                             {mapping.applicationNamespace, mapping.projectName}),
                      .note = secretsOf(mapping)};
        if (m_mayEdit)
            line.actions = {actionFor(
                mapping,
                RecordAction<GitopsAppMapping>{
                    .name = u"deleteMapping"_s,
                    .text = tr("Remove…"),
                    .what = tr("Stop checking this application after changes"),
                    .question = mappingRemoval,
                    .call = callById(session(), &BrokerApis::gitops, &GitopsApi::removeMapping),
                    .notice = always(tr("Mapping removed."))})};
        return line;
    }

    /// Returns the section that lists the endpoint's applications. The server has to ask ArgoCD for
    /// them, so they are only fetched on demand. The exception is an endpoint that has never been
    /// checked: it's queried immediately, to find out whether its address and token are correct.
    Section applicationsOf(const ArgocdEndpoint &endpoint,
                           const std::vector<GitopsAppMapping> &mappings)
    {
        if (m_askedId != endpoint.id && endpoint.enabled && !endpoint.lastHealthAt)
            askForApplications(endpoint.id);
        const bool isAsked = m_askedId == endpoint.id;
        Section section{.name = u"applications"_s,
                        .title = tr("Applications"),
                        .action = {.name = u"listApplications"_s,
                                   .text = isAsked ? tr("Refresh") : tr("List"),
                                   .run =
                                       [this, id = endpoint.id] {
                                           askForApplications(id);
                                           showCurrentRow();
                                       },
                                   .what = tr("Fetch the list of applications from Argo CD")},
                        .text = isAsked ? m_applicationText : tr("Not fetched from Argo CD yet.")};
        GitopsTable table{.many = tr("applications"),
                          .columns = {{u"name"_s, tr("Application")},
                                      {u"namespace"_s, tr("Namespace")},
                                      {u"project"_s, tr("Argo CD project")},
                                      {u"cluster"_s, tr("Cluster")},
                                      {u"health"_s, tr("Health")},
                                      {u"sync"_s, tr("Sync")}}};
        for (const ArgocdApplication &each :
             isAsked ? m_applications : std::vector<ArgocdApplication>()) {
            table.rows.push_back(
                {.cells = {each.name, each.applicationNamespace, each.project,
                           each.destinationCluster, each.healthStatus, each.syncStatus}});
            Sentence note(oneLine(each.syncStatus));
            for (const GitopsAppMapping &mapping : mappings)
                note.addItem(isMapped(each, mapping, m_applications) ? secretsOf(mapping)
                                                                     : QString());
            const GitopsAppMapping mapping{.endpointId = endpoint.id,
                                           .applicationName = each.name,
                                           .applicationNamespace = each.applicationNamespace,
                                           .projectName = each.project};
            const auto dialog = [this, mapping](QWidget *window) {
                return newMapping(session(), names(), mapping, window);
            };
            section.lines.push_back(
                {.title = titleOfApplication(
                     each.name, {each.applicationNamespace, each.project, each.destinationCluster}),
                 .note = note,
                 .status = {oneLine(each.healthStatus), toneOfWord(each.healthStatus)},
                 .actions = {{.name = u"mapApplication"_s,
                              .text = tr("Map…"),
                              .run = opening(dialog, tr("Application mapped.")),
                              .what = tr("Specify which secrets the application uses")}}});
        }
        section.exportAll = exportOfTable(table, *this);
        return section;
    }

    void askForApplications(const QUuid &id)
    {
        m_askedId = id;
        m_applications.clear();
        m_applicationText = tr("Loading…");
        session().apis().gitops.applications(id, m_applicationCall, [this](auto response) {
            m_applicationText = response ? QString() : problemText(response.error());
            if (response)
                m_applications = std::move(response->items);
            if (response && m_applications.empty())
                m_applicationText = tr("This server's token cannot read any applications.");
            showCurrentRow();
            // The call also updated the endpoint's health, so reload the list.
            refresh();
        });
    }

    bool m_mayEdit;
    Support m_support = Support::Unknown;
    /// The endpoint whose applications were fetched, the applications, and the text to show if
    /// there are none.
    QUuid m_askedId;
    std::vector<ArgocdApplication> m_applications;
    QString m_applicationText;
    client::CallSlot m_applicationCall{this};
};

} // namespace

bool isMapped(const ArgocdApplication &application, const GitopsAppMapping &mapping,
              const std::vector<ArgocdApplication> &all)
{
    if (mapping.applicationName != application.name ||
        (!mapping.projectName.isEmpty() && mapping.projectName != application.project))
        return false;
    if (!mapping.applicationNamespace.isEmpty())
        return mapping.applicationNamespace == application.applicationNamespace;
    // An empty namespace means ArgoCD's own. Only ArgoCD knows its name, but it's usually `argocd`.
    const QString usual = u"argocd"_s;
    return application.applicationNamespace == usual ||
           std::none_of(all.begin(), all.end(), [&](const ArgocdApplication &each) {
               return each.name == application.name && each.applicationNamespace == usual;
           });
}

PageEntry integrationsPage()
{
    return pageOf<IntegrationsPage>({.id = u"integrations"_s,
                                     .title = tr("Integrations"),
                                     .icon = u"integration"_s,
                                     .isMadeAtOnce = true});
}

Record<ArgocdEndpoint> endpoints(Session &session)
{
    Record<ArgocdEndpoint> record{
        .one = tr("server"),
        .many = tr("servers"),
        .empty = {.title = tr("No Argo CD servers"),
                  .detail = tr("Connect Argo CD to see whether applications are using the new "
                               "values after a change.")},
        .columns = endpointColumns(),
        .searchHint = tr("Name or address"),
        .row = rowOfEndpoint,
        .names = {NameDirectory::Kind::Projects, NameDirectory::Kind::Environments}};
    if (!session.may(model::permissions::integrationEdit))
        return record;
    record.creation = {.name = u"newEndpoint"_s,
                       .text = tr("A&dd Argo CD server…"),
                       .what =
                           tr("Track whether applications are using the new values after a change"),
                       .dialog = [&](const ArgocdEndpoint &,
                                     QWidget *parent) { return newEndpoint(session, parent); },
                       .notice = always(tr("Argo CD server added. Next, map its applications."))};
    record.actions = {
        {.name = u"enableEndpoint"_s,
         .text = tr("E&nable…"),
         .what = tr("Resume rollout checks"),
         .question = endpointEnabling,
         .call = callById(session, &BrokerApis::gitops, &GitopsApi::setEndpointEnabled, true),
         .notice = always(tr("Argo CD server enabled.")),
         .isShown = [](const ArgocdEndpoint &endpoint) { return !endpoint.enabled; }},
        {.name = u"disableEndpoint"_s,
         .text = tr("Disa&ble…"),
         .what = tr("Pause checks until the server is enabled again"),
         .question = endpointDisabling,
         .call = callById(session, &BrokerApis::gitops, &GitopsApi::setEndpointEnabled, false),
         .notice = always(tr("Argo CD server disabled.")),
         .isShown = &ArgocdEndpoint::enabled},
        {.name = u"deleteEndpoint"_s,
         .text = tr("&Remove…"),
         .what = tr("Remove the server, along with its token and mappings"),
         .question = endpointRemoval,
         .call = callById(session, &BrokerApis::gitops, &GitopsApi::removeEndpoint),
         .notice = always(tr("Argo CD server removed.")),
         .isDangerous = true}};
    return record;
}

QDialog *newEndpoint(Session &session, QWidget *parent)
{
    return new NewEndpointDialog(session, parent);
}

QDialog *newMapping(Session &session, NameDirectory &names, const GitopsAppMapping &mapping,
                    QWidget *parent)
{
    auto *form = new RecordForm<GitopsAppMapping>(u"newMappingDialog"_s, tr("Map application"),
                                                  tr("&Map application"), mapping, parent);
    form->line(u"application_name"_s, tr("&Application"), &GitopsAppMapping::applicationName,
               {.tip = tr("The application's name in Argo CD"),
                .whenEmpty = tr("Enter the application name.")});
    // The field's JSON pointer is empty, so it gets every error that no other field shows.
    // The setter does nothing, because `create` sends the rules straight from the editor.
    ScopeEditor *rules = form->bounds(
        {}, tr("Secrets &used"), {api::rulesOf, [](GitopsAppMapping &, const api::Scope &) {}},
        {u"provider_type"_s, u"secret_ref_prefix"_s, u"environment"_s, u"project_id"_s,
         u"cluster_name"_s},
        names,
        {.tip = tr("Which secrets the application reads"),
         .whenEmpty = tr("Specify which secrets the application uses, for example by folder.")});
    form->fold(tr("Specify the application's location in Argo CD"), tr("Namespace and project"));
    form->line(u"application_namespace"_s, tr("Name&space"),
               &GitopsAppMapping::applicationNamespace,
               {.hint = tr("Optional. The namespace of the Application resource."),
                .placeholder = tr("Argo CD's own namespace")});
    form->line(u"project_name"_s, tr("Argo &CD project"), &GitopsAppMapping::projectName,
               {.hint = tr("Optional. If set, the application must belong to this project."),
                .placeholder = tr("Any project")});
    form->addEffect(Tone::Info, tr("When one of these secrets changes, the request will show "
                                   "whether the application has been deployed since then."));
    if (!mapping.applicationName.isEmpty())
        rules->setFocus();
    const auto create = [&session, rules](const GitopsAppMapping &typed, const QString &key,
                                          QObject *context,
                                          ResponseCallback<GitopsAppMapping> done) {
        session.apis().gitops.createMapping(typed, rules->value(), key, context, std::move(done));
    };
    return form->start({.create = create});
}

} // namespace sb::console
