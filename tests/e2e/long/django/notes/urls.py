from django.http import HttpResponse, JsonResponse
from django.urls import path

from .models import Note


def notes(request):
    if request.method == "POST":
        Note.objects.create(text=request.body.decode())
        return HttpResponse(status=201)
    found = Note.objects.filter(text__icontains=request.GET.get("containing", "")).order_by("text")
    return JsonResponse([note.text for note in found], safe=False)


urlpatterns = [path("notes", notes)]
