#include "console/requests/submit/saved_draft.h"

#include "shared/api/location.h"

#include <QDataStream>

namespace sb::console {

QByteArray SavedDraft::toBytes() const
{
    // The two empty texts keep the positions that earlier drafts use.
    const QStringList middle{place.cluster, QString(), QString(), notBefore};
    QStringList texts{place.provider, path};
    texts << place.options << middle << reason << keysToRead.join(u'\n');
    QByteArray bytes;
    QDataStream out(&bytes, QIODevice::WriteOnly);
    out << isPatch << texts << keys << qint32(middle.size()) << generated << removed << asked
        << furtherSecrets << place.keptOptions << accessSeconds << isWholeValue << due
        << isTogether;
    return bytes;
}

std::optional<SavedDraft> SavedDraft::fromBytes(const QByteArray &bytes)
{
    QDataStream in(bytes);
    SavedDraft draft;
    QStringList texts;
    in >> draft.isPatch >> texts >> draft.keys;
    if (in.status() != QDataStream::Ok)
        return std::nullopt;
    // A draft from another version may have more or fewer texts and options. The first version had
    // three texts between the options and the reason, and didn't store that count.
    qint32 textCount = 3;
    const auto readIfThere = [&in](auto &...parts) {
        ((in.atEnd() ? void() : void(in >> parts)), ...);
    };
    readIfThere(textCount, draft.generated, draft.removed, draft.asked, draft.furtherSecrets,
                draft.place.keptOptions, draft.accessSeconds, draft.isWholeValue, draft.due,
                draft.isTogether);
    if (textCount < 0 || texts.size() - 4 < textCount)
        return std::nullopt;
    draft.place.provider = texts.takeFirst();
    draft.path = texts.takeFirst();
    draft.keysToRead = texts.takeLast().split(u'\n', Qt::SkipEmptyParts);
    draft.reason = texts.takeLast();
    draft.place.options = texts.first(texts.size() - textCount);
    const QStringList middle = texts.last(textCount);
    draft.place.cluster = middle.value(0);
    draft.notBefore = middle.value(3);
    // Drafts of version 0.10.0 have a fifth text if they are for the store that is now `default`.
    if (draft.place.cluster.isEmpty() && middle.value(4) == draft.place.provider &&
        !draft.place.provider.isEmpty())
        draft.place.cluster = api::defaultStore;
    return draft;
}

} // namespace sb::console
