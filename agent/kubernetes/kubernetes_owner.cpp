#include "agent/kubernetes/kubernetes_owner.h"

#include "agent/providers/json_parts.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <array>
#include <optional>

namespace sb::agent {

using namespace Qt::StringLiterals;
using codec::JsonNode;

namespace {

/// API groups and kinds whose controllers overwrite changes to their Secrets.
constexpr std::array<std::pair<QLatin1StringView, QLatin1StringView>, 3> overwritingKinds{
    {{"external-secrets.io/"_L1, "ExternalSecret"_L1},
     {"bitnami.com/"_L1, "SealedSecret"_L1},
     {"cert-manager.io/"_L1, "Certificate"_L1}}};

/// The field manager name that Kubernetes records for this agent's changes. It comes from the start
/// of our User-Agent.
constexpr auto ownManager = "sb-agent"_L1;

const QString lastApplied = u"kubectl.kubernetes.io/last-applied-configuration"_s;

/// Which parts of a Secret a client manages, according to managedFields.
enum class Share {
    /// The client isn't listed in managedFields.
    Unknown,
    /// The client manages parts of the Secret, but none of the patched keys.
    Others,
    PatchedKeys,
};

/// Returns the keys listed in a managedFields entry. A client that applies `stringData` has its
/// keys listed there instead of under `data`.
QStringList keysIn(const JsonNode &entry)
{
    QStringList keys;
    for (const QStringView part : {u"f:data", u"f:stringData"}) {
        const auto fields = objectIn(objectIn(entry, u"fieldsV1"), part);
        if (!fields)
            continue;
        for (const auto &[name, field] : fields->members()) {
            if (name.startsWith("f:"_L1))
                keys.append(name.sliced(2));
        }
    }
    return keys;
}

bool hasAny(const QStringList &wanted, const QStringList &keys)
{
    return std::any_of(keys.begin(), keys.end(),
                       [&](const QString &key) { return wanted.contains(key); });
}

Share shareOf(const JsonNode &metadata, const QStringList &keys, QLatin1StringView managerPrefix)
{
    Share share = Share::Unknown;
    for (const JsonNode &entry : elementsIn(metadata, u"managedFields")) {
        if (textIn(entry, u"manager").startsWith(managerPrefix))
            share =
                std::max(share, hasAny(keys, keysIn(entry)) ? Share::PatchedKeys : Share::Others);
    }
    return share;
}

/// Returns a label or an annotation.
QString noteIn(const JsonNode &metadata, QStringView group, QStringView name)
{
    return textIn(objectIn(metadata, group), name);
}

SecretOwner lockedBy(const QString &kind, const QString &name)
{
    return {.whyReadOnly =
                u"The %1 %2 manages this Secret and would undo the change. Change the value "
                "at its source."_s.arg(kind, core::quoted(name))};
}

/// Like lockedBy(), but also explains how to remove the annotation, because the Secret remains even
/// if someone has deleted its source.
SecretOwner lockedWhileMarked(const QString &kind, const QString &name, const QString &annotation)
{
    SecretOwner owner = lockedBy(kind, name);
    owner.whyReadOnly +=
        u" If the %1 no longer exists, remove the annotation %2 from the Secret."_s.arg(kind,
                                                                                        annotation);
    return owner;
}

SecretOwner restoredBy(const QString &kind, const QString &name)
{
    return {.remark = u"The %1 %2 manages this Secret and may restore the old value. Change the "
                      "value at its source too."_s.arg(kind, core::quoted(name))};
}

/// Returns a remark if the Secret comes from a tool that keeps reapplying manifests. Such tools
/// don't set an owner reference.
std::optional<SecretOwner> ownerInManifests(const JsonNode &metadata)
{
    const QString flux = noteIn(metadata, u"labels", u"kustomize.toolkit.fluxcd.io/name");
    if (!flux.isEmpty())
        return restoredBy(u"Flux Kustomization"_s, flux);
    // The tracking ID starts with the application's name.
    const QString tracked = noteIn(metadata, u"annotations", u"argocd.argoproj.io/tracking-id");
    const QString argo = tracked.isEmpty()
                             ? noteIn(metadata, u"labels", u"argocd.argoproj.io/instance")
                             : tracked.section(u':', 0, 0);
    if (!argo.isEmpty())
        return restoredBy(u"Argo CD application"_s, argo);
    return std::nullopt;
}

/// Detects a SealedSecret by its annotations, which let it write to Secrets that it doesn't own.
std::optional<SecretOwner> sealedOwner(const JsonNode &metadata, const QStringList &keys)
{
    const auto has = [&](const QString &mark) {
        return noteIn(metadata, u"annotations", mark) == "true"_L1;
    };
    const QString name = textIn(metadata, u"name");
    const QString merges = u"sealedsecrets.bitnami.com/patch"_s;
    if (has(merges)) {
        const Share share = shareOf(metadata, keys, "controller"_L1);
        if (share == Share::Others)
            return std::nullopt;
        return share == Share::PatchedKeys ? lockedWhileMarked(u"SealedSecret"_s, name, merges)
                                           : restoredBy(u"SealedSecret"_s, name);
    }
    if (has(u"sealedsecrets.bitnami.com/managed"_s) ||
        has(u"sealedsecrets.bitnami.com/skip-set-owner-references"_s))
        return restoredBy(u"SealedSecret"_s, name);
    return std::nullopt;
}

/// Returns a remark if the keys come from `kubectl apply --server-side` or a similar tool, which
/// leave no trace except in managedFields.
QString remarkOnServerSideApply(const JsonNode &metadata, const QStringList &keys)
{
    // If this agent changed the key before, it took over ownership, so the applying client's entry
    // no longer lists the key.
    const bool isOurs = shareOf(metadata, keys, ownManager) == Share::PatchedKeys;
    for (const JsonNode &entry : elementsIn(metadata, u"managedFields")) {
        const QStringList applied = keysIn(entry);
        if (textIn(entry, u"operation") == "Apply"_L1 &&
            (hasAny(keys, applied) || (isOurs && !applied.isEmpty())))
            return u"This Secret was applied by %1 using server-side apply. The next apply may "
                   u"restore the old value or fail with a conflict. Change the value in its "
                   u"manifest too."_s.arg(core::quoted(textIn(entry, u"manager")));
    }
    return {};
}

std::optional<SecretOwner> ownerInReferences(const JsonNode &metadata)
{
    std::optional<SecretOwner> found;
    for (const JsonNode &reference : elementsIn(metadata, u"ownerReferences")) {
        const QString group = textIn(reference, u"apiVersion");
        const QString kind = textIn(reference, u"kind");
        const QString name = textIn(reference, u"name");
        const bool isOverwriting =
            std::any_of(overwritingKinds.begin(), overwritingKinds.end(), [&](const auto &known) {
                return group.startsWith(known.first) && kind == known.second;
            });
        if (isOverwriting)
            return lockedBy(kind, name);
        found = SecretOwner{
            .remark =
                u"The %1 %2 owns this Secret. Its controller may restore the old value."_s.arg(
                    kind, core::quoted(name))};
    }
    return found;
}

} // namespace

SecretOwner ownerOf(const JsonNode &metadata, const QString &type, const QStringList &keys)
{
    if (type == "kubernetes.io/service-account-token"_L1)
        return {.whyReadOnly = u"This Secret is a service account token managed by Kubernetes."_s};
    if (type == "helm.sh/release.v1"_L1)
        return {.whyReadOnly = u"Helm uses this Secret to store release state."_s};
    auto owner = ownerInReferences(metadata);
    if (owner && !owner->whyReadOnly.isEmpty())
        return *owner;
    // The controllers below can also write Secrets that they don't own. In that case, External
    // Secrets merges its keys with those of other clients.
    const Share external = shareOf(metadata, keys, "externalsecrets.external-secrets.io/"_L1);
    if (external != Share::Others &&
        noteIn(metadata, u"labels", u"reconcile.external-secrets.io/managed") == "true"_L1)
        return {.whyReadOnly =
                    u"External Secrets manages this value and would undo the change. Change the "
                    "value at its source. If no ExternalSecret writes it any more, remove the "
                    "label reconcile.external-secrets.io/managed from the Secret."_s};
    const QString issued = u"cert-manager.io/certificate-name"_s;
    const QString certificate = noteIn(metadata, u"annotations", issued);
    if (!certificate.isEmpty())
        return lockedWhileMarked(u"Certificate"_s, certificate, issued);
    if (const auto sealed = sealedOwner(metadata, keys))
        return *sealed;
    if (owner)
        return *owner;
    if (const auto applied = ownerInManifests(metadata))
        return *applied;
    const QString release = noteIn(metadata, u"annotations", u"meta.helm.sh/release-name");
    if (!release.isEmpty() ||
        noteIn(metadata, u"labels", u"app.kubernetes.io/managed-by") == "Helm"_L1)
        return {.remark = u"The Helm release %1 manages this Secret. Its next upgrade may restore "
                          "the old value."_s.arg(core::quoted(release))};
    if (!noteIn(metadata, u"annotations", lastApplied).isEmpty())
        return {.remark = u"This Secret was applied with “kubectl apply”. The next apply may "
                          u"restore the old value. Change the value in its manifest too."_s};
    return {.remark = remarkOnServerSideApply(metadata, keys)};
}

QString remarkOnAppliedValues(const JsonNode &metadata, const QStringList &keys)
{
    const auto notes = objectIn(metadata, u"annotations");
    const auto note = notes ? notes->member(lastApplied) : std::nullopt;
    if (!note || !note->isString())
        return {};
    const auto manifest = codec::JsonDocument::parseObject(note->utf8());
    const auto isApplied = [&](const QString &key) {
        const auto data = objectIn(manifest->root(), u"data");
        const auto texts = objectIn(manifest->root(), u"stringData");
        return (data && data->member(key)) || (texts && texts->member(key));
    };
    if (!manifest || std::none_of(keys.begin(), keys.end(), isApplied))
        return {};
    return u"An annotation on the Secret still contains the last applied values. To delete it, "
           u"run: kubectl --namespace %1 annotate secret %2 %3-"_s.arg(
               textIn(metadata, u"namespace"), textIn(metadata, u"name"), lastApplied);
}

bool mayOthersHaveWrittenSince(const JsonNode &metadata)
{
    std::optional<core::Timestamp> own;
    std::optional<core::Timestamp> other;
    for (const JsonNode &entry : elementsIn(metadata, u"managedFields")) {
        auto &latest = textIn(entry, u"manager") == ownManager ? own : other;
        latest = std::max(latest, core::timestampFromText(textIn(entry, u"time")));
    }
    return !own || other >= own;
}

} // namespace sb::agent
